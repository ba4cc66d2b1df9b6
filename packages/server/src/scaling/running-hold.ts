/** A partition that is on hold rejects the command that adds partitions, so no change of the cluster begins during a hold. */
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
 * Returns a conflict if the server is on hold. An unreachable partition counts as not on hold, because the check for a purge has
 * just queried it.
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
