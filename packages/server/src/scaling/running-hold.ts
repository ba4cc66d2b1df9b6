/**
 * Keeps a change of the cluster from beginning during an import or export hold, because a partition on hold rejects the command
 * that adds partitions.
 */
import {
  DEFAULT_TENANT_ID,
  holdReason,
  IMPORT_PARTITION_ID,
  NO_KEY,
  VALUE_TYPES,
  type Bus,
} from '@grevy/protocol';
import { refusal, type Refusal } from '@grevy/scaling';
import { PURGE_TIMEOUT_MS } from '../limits.js';

/**
 * Returns a conflict if processing is on hold for an import or export, and undefined otherwise. A failed query also gives
 * undefined. That is unlikely, because the preceding check for a running purge has just reached the same partition.
 */
export async function runningHold(bus: Bus): Promise<Refusal | undefined> {
  const request = {
    partitionId: IMPORT_PARTITION_ID,
    valueType: 'IMPORT_QUERY',
    intent: 'QUERY',
    key: NO_KEY,
    value: VALUE_TYPES.IMPORT_QUERY.value.create({ section: 'HOLD' }),
    authorizedTenants: [DEFAULT_TENANT_ID],
  } as const;
  const outcome = await bus.send(request, PURGE_TIMEOUT_MS);
  if (outcome.kind !== 'accepted' || outcome.record.valueType !== 'IMPORT_QUERY') return undefined;
  const { hold } = outcome.record.value.status;
  return hold === 'NONE' ? undefined : refusal('conflict', holdReason(hold === 'EXPORT'));
}
