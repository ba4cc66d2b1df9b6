/** Selects the process instances and messages of an erasure. A case is a root instance with all that it has called (ADR 125). */
import type { SkippedInstance } from '@grevy/api';
import {
  type Access,
  type BatchOperationItem,
  batchOperationItem,
  FULL_ACCESS,
  isPermitted,
  type Key,
  keyToText,
} from '@grevy/protocol';
import { receiversIn } from '../entities/messages/projection.js';
import { MAX_ERASED_INSTANCES } from '../limits.js';
import type { CaseInstance, CaseMessage } from '../queries/erasure/case-parts.js';
import { keyOf } from '../queries/result-rows.js';
import { type Filter, QueryError } from '../query.js';
import type { ReadModel } from '../read-model.js';
import { existingInstances, inPages } from './in-pages.js';
import { pagesOf } from './select-items.js';
import { ITEM_PERMISSIONS, selectingAccess } from './selecting-access.js';

export interface SelectedCases {
  /** For each case, a matching instance whose key selects the case again. */
  readonly caseKeys: readonly string[];
  /** Called instances come before their callers, so that a canceled erasure can be repeated with the same filter. */
  readonly instances: readonly BatchOperationItem[];
  readonly skipped: readonly SkippedInstance[];
}

export interface SelectedMessages {
  readonly messages: readonly BatchOperationItem[];
  readonly sharedMessages: number;
  readonly waitingMessages: number;
}

/** @throws {QueryError} as a search with the filter does, or if the filter selects too much */
export async function selectCases(
  readModel: ReadModel,
  filter: Filter,
  access: Access,
): Promise<SelectedCases> {
  const matching = new Set<number>();
  const found = new Set<number>();
  const cases = new Map<Key, CaseInstance[]>();
  const selecting = selectingAccess(access, 'process-instances', 'DELETE_PROCESS_INSTANCE', filter);
  for await (const rows of pagesOf(readModel, 'process-instances', filter, selecting)) {
    const page = rows.map((row) => keyOf(row.processInstanceKey));
    for (const key of page) matching.add(key);
    const keys = page.filter((key) => !found.has(key));
    for (const instance of await readModel.ask('case-instances', { keys }, FULL_ACCESS)) {
      found.add(instance.key);
      const members = cases.get(instance.root) ?? [];
      members.push(instance);
      cases.set(instance.root, members);
    }
    if (found.size > MAX_ERASED_INSTANCES && cases.size > 1) {
      throw new QueryError(
        `The filter selects more than ${MAX_ERASED_INSTANCES} process instances, with the called ones (MAX_ERASED_INSTANCES). Narrow it, for example by the end date.`,
      );
    }
  }
  const caseKeys = [];
  const instances = [];
  const skipped = [];
  for (const [root, members] of cases) {
    members.sort((one, other) => other.key - one.key);
    const processInstanceKey = keyToText(members.findLast(({ key }) => matching.has(key))?.key ?? root);
    // The instances that the deletion of their root has left behind are erased together.
    const reason = found.has(root) && !matching.has(root) ? 'CALLED' : obstacleOf(members, access);
    if (reason !== undefined) {
      skipped.push({ processInstanceKey, rootProcessInstanceKey: keyToText(root), reason } as const);
      continue;
    }
    caseKeys.push(processInstanceKey);
    for (const { key, tenantId } of members)
      instances.push(batchOperationItem.create({ itemKey: key, processInstanceKey: key, tenantId }));
  }
  return { caseKeys, instances, skipped };
}

function obstacleOf(
  members: readonly CaseInstance[],
  { permissions }: Access,
): SkippedInstance['reason'] | undefined {
  const permission = ITEM_PERMISSIONS.DELETE_PROCESS_INSTANCE;
  if (!members.every(({ processId }) => isPermitted(permissions, permission, processId))) return 'FORBIDDEN';
  return members.some(({ isRunning }) => isRunning === 1) ? 'RUNNING' : undefined;
}

/**
 * @param expiredByMs a message without a receiver is selected only if it has expired by then, because it may be meant for the next
 *   case with the same correlation key
 */
export async function selectMessages(
  readModel: ReadModel,
  instances: readonly number[],
  expiredByMs: number,
): Promise<SelectedMessages> {
  const addresses = await inPages(instances, (keys) =>
    readModel.ask('case-addresses', { keys }, FULL_ACCESS),
  );
  const rows = await inPages(addresses, (page) =>
    readModel.ask('case-messages', { addresses: page }, FULL_ACCESS),
  );
  // A buffered message has no row if an earlier receiver has taken the row with it.
  const received = addresses.flatMap(({ message: key, tenantId }): CaseMessage[] =>
    key !== null && key > 0 ? [{ key, tenantId, expiryMs: 0, receivers: '[]' }] : [],
  );
  const all = [...new Map([...received, ...rows].map((row) => [row.key, row])).values()];
  const erased = new Set(instances);
  const others = await existingInstances(
    readModel,
    all.flatMap(receiversOf).filter((key) => !erased.has(key)),
  );
  const own = all.filter((message) => !receiversOf(message).some((key) => others.has(key)));
  const selected = own.filter(
    ({ key, receivers, expiryMs }) => receivers !== null || key < 0 || expiryMs <= expiredByMs,
  );
  return {
    messages: selected.map(({ key, tenantId }) =>
      batchOperationItem.create({
        itemKey: Math.abs(key) as Key,
        tenantId,
        messageType: key < 0 ? 'REJECTED_MESSAGE' : 'MESSAGE',
      }),
    ),
    sharedMessages: all.length - own.length,
    waitingMessages: own.length - selected.length,
  };
}

function receiversOf({ receivers }: CaseMessage): readonly number[] {
  return receiversIn(receivers).map(({ processInstanceKey }) => keyOf(processInstanceKey));
}
