/**
 * Selects the messages to delete when cases (process instances with their data) are erased. Messages that other cases have
 * received or may still need are left out (ADR 125).
 */
import { type BatchOperationItem, batchOperationItem, FULL_ACCESS, type Key } from '@grevy/protocol';
import { receiversIn } from '../entities/messages/projection.js';
import type { CaseMessage } from '../queries/erasure/case-parts.js';
import { keyOf } from '../queries/result-rows.js';
import type { Filter } from '../query.js';
import type { ReadModel } from '../read-model.js';
import { existingInstances, inPages } from './in-pages.js';
import type { SelectedCases } from './select-cases.js';
import { equals, IS_RUNNING } from './select-items.js';

export interface SelectedMessages {
  readonly messages: readonly BatchOperationItem[];
  readonly sharedMessages: number;
  readonly waitingMessages: number;
}

/**
 * Selects the messages of the process instances that are being erased.
 * @param includesWaiting whether to also select buffered messages that no instance has received yet. Such a message may be meant
 * for a future instance with the same correlation key.
 */
export async function selectMessages(
  readModel: ReadModel,
  cases: SelectedCases,
  nowMs: number,
  includesWaiting: boolean,
): Promise<SelectedMessages> {
  const instances: readonly number[] = cases.instances.map(({ itemKey }) => itemKey);
  const addresses = await inPages(instances, (keys) =>
    readModel.ask('case-addresses', { keys }, FULL_ACCESS),
  );
  const rows = await inPages(addresses, (page) =>
    readModel.ask('case-messages', { addresses: page }, FULL_ACCESS),
  );
  // Also include received messages that have no row in the read model. Such a message may still be buffered in the engine,
  // although its row was removed together with an earlier instance that also received it.
  const received = addresses.flatMap(({ message: key, tenantId, correlationKey }): CaseMessage[] =>
    key !== null && key > 0 ? [{ key, tenantId, correlationKey, expiryMs: Infinity, receivers: '[]' }] : [],
  );
  const candidates = [...new Map([...received, ...rows].map((row) => [row.key, row])).values()];
  const erased = new Set(instances);
  const others = await existingInstances(
    readModel,
    candidates.flatMap(receiversOf).filter((key) => !erased.has(key)),
  );
  const isShared = (message: CaseMessage) => receiversOf(message).some((key) => others.has(key));
  // The partition of a message does not learn that a receiver on another broker has been erased, so its row may still name one.
  // A message whose receivers are all gone counts as one that nobody has received.
  const receivedKeys = new Set(received.map(({ key }) => key));
  const isReceived = (message: CaseMessage) =>
    receivedKeys.has(message.key) || receiversOf(message).some((key) => erased.has(key));
  const own = candidates.filter((message) => !isShared(message));
  const buffered = own.filter(({ key, expiryMs }) => key > 0 && expiryMs > nowMs);
  const waiting = new Set(buffered.filter((message) => !isReceived(message) && !includesWaiting));
  for (const tenantId of new Set(buffered.map((message) => message.tenantId))) {
    const ofTenant = buffered.filter((message) => message.tenantId === tenantId && !waiting.has(message));
    // The erasure skips process instances that are still running. If it has skipped one, all buffered messages of that tenant are
    // kept. The instance may still need any of them, because its future correlation keys are unknown.
    const needed = cases.tenantsOfRunningCases.has(tenantId)
      ? ofTenant
      : await inPages(ofTenant, (page) => addressedToRunning(readModel, tenantId, page));
    for (const message of needed) waiting.add(message);
  }
  const selected = own.filter((message) => !waiting.has(message));
  return {
    messages: selected.map(({ key, tenantId }) =>
      batchOperationItem.create({
        itemKey: Math.abs(key) as Key,
        tenantId,
        messageType: key < 0 ? 'REJECTED_MESSAGE' : 'MESSAGE',
      }),
    ),
    sharedMessages: candidates.filter((message) => isReceived(message) && isShared(message)).length,
    waitingMessages: waiting.size,
  };
}

/**
 * Returns the messages whose correlation key occurs as a value in a running instance. Such messages are rare, so one search tests
 * all keys at once, and the list is halved recursively only if that search finds something.
 */
async function addressedToRunning(
  readModel: ReadModel,
  tenantId: string,
  messages: readonly CaseMessage[],
): Promise<readonly CaseMessage[]> {
  const keys = messages.flatMap(({ correlationKey }) => (correlationKey === '' ? [] : correlationKey));
  if (keys.length === 0) return [];
  const hasKey: Filter = { kind: 'value', comparison: { operator: '$in', value: keys } };
  const filter: Filter = { kind: 'all', filters: [IS_RUNNING, equals('tenantId', tenantId), hasKey] };
  const page = { kind: 'offset', from: 0, limit: 1 } as const;
  const { items } = await readModel.search(
    'process-instances',
    { filter, sort: [], page, maxTotal: 0 },
    FULL_ACCESS,
  );
  if (items.length === 0) return [];
  if (messages.length === 1) return messages;
  const middle = Math.floor(messages.length / 2);
  return [
    ...(await addressedToRunning(readModel, tenantId, messages.slice(0, middle))),
    ...(await addressedToRunning(readModel, tenantId, messages.slice(middle))),
  ];
}

function receiversOf({ receivers }: CaseMessage): readonly number[] {
  return receiversIn(receivers).map(({ processInstanceKey }) => keyOf(processInstanceKey));
}
