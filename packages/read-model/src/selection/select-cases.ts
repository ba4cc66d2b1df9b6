/**
 * Selects the process instances to erase. They are selected as whole cases; a case is a root instance together with all instances
 * that it has called (ADR 125).
 */
import type { ProcessInstance, SkippedInstance } from '@grevy/api';
import {
  type Access,
  type BatchOperationItem,
  batchOperationItem,
  FULL_ACCESS,
  isPermitted,
  type Key,
  keyToText,
} from '@grevy/protocol';
import { append } from '@grevy/protocol/grouping';
import { MAX_ERASED_INSTANCES } from '../limits.js';
import type { CaseInstance } from '../queries/erasure/case-parts.js';
import { keyOf } from '../queries/result-rows.js';
import { type Filter, QueryError } from '../query.js';
import type { ReadModel } from '../read-model.js';
import { pagesOf } from './select-items.js';
import { ITEM_PERMISSIONS, selectingAccess } from './selecting-access.js';

export interface SelectedCases {
  /**
   * The key of one matching process instance from each case (a root instance with the instances that it has called). Selecting by
   * these keys finds the same cases again.
   */
  readonly caseKeys: readonly string[];
  /**
   * The instances to erase. Called instances come before their callers, so that if the erasure is canceled halfway, the same
   * filter still finds the rest.
   */
  readonly instances: readonly BatchOperationItem[];
  readonly skipped: readonly SkippedInstance[];
  /** The tenants of the instances that were skipped and are still running. */
  readonly tenantsOfRunningCases: ReadonlySet<string>;
}

/**
 * Selects the cases (root instances with all instances that they have called) that a filter matches.
 * @throws {QueryError} if the filter is invalid, or selects too much
 */
export async function selectCases(
  readModel: ReadModel,
  filter: Filter,
  access: Access,
): Promise<SelectedCases> {
  const matching = new Set<number>();
  const found = new Set<number>();
  const cases = new Map<Key, CaseInstance[]>();
  for await (const rows of matchingPages(readModel, filter, access)) {
    const page = rows.map((row) => keyOf(row.processInstanceKey));
    for (const key of page) matching.add(key);
    const keys = page.filter((key) => !found.has(key));
    for (const instance of await readModel.ask('case-instances', { keys }, FULL_ACCESS)) {
      found.add(instance.key);
      append(cases, instance.root, instance);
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
  const tenantsOfRunningCases = new Set<string>();
  for (const [root, members] of cases) {
    members.sort((one, other) => other.key - one.key);
    const processInstanceKey = keyToText(members.findLast(({ key }) => matching.has(key))?.key ?? root);
    // A called instance is erased only together with its root instance, so it is skipped if the root does not match the filter.
    // If the root has already been deleted, the remaining instances of its call hierarchy are erased together.
    const reason = found.has(root) && !matching.has(root) ? 'CALLED' : obstacleOf(members, access);
    if (reason !== undefined) {
      skipped.push({ processInstanceKey, rootProcessInstanceKey: keyToText(root), reason } as const);
      for (const { isRunning, tenantId } of members) if (isRunning === 1) tenantsOfRunningCases.add(tenantId);
      continue;
    }
    caseKeys.push(processInstanceKey);
    for (const { key, tenantId } of members)
      instances.push(batchOperationItem.create({ itemKey: key, processInstanceKey: key, tenantId }));
  }
  return { caseKeys, instances, skipped, tenantsOfRunningCases };
}

/**
 * Yields the pages of matching instances. An instance that the caller can list but not delete is included, so that it is reported
 * as skipped.
 */
async function* matchingPages(
  readModel: ReadModel,
  filter: Filter,
  access: Access,
): AsyncGenerator<readonly ProcessInstance[]> {
  const selecting = selectingAccess(access, 'process-instances', 'DELETE_PROCESS_INSTANCE', filter);
  yield* pagesOf(readModel, 'process-instances', filter, selecting);
  if (selecting.permissions.kind !== 'all') yield* pagesOf(readModel, 'process-instances', filter, access);
}

function obstacleOf(
  members: readonly CaseInstance[],
  { permissions }: Access,
): SkippedInstance['reason'] | undefined {
  const permission = ITEM_PERMISSIONS.DELETE_PROCESS_INSTANCE;
  if (!members.every(({ processId }) => isPermitted(permissions, permission, processId))) return 'FORBIDDEN';
  return members.some(({ isRunning }) => isRunning === 1) ? 'RUNNING' : undefined;
}
