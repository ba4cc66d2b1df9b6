/** The PURGE commands that the coordinator sends to the first partition (ADR 154). */
import {
  DEFAULT_TENANT_ID,
  NO_KEY,
  PURGE_PARTITION_ID,
  VALUE_TYPES,
  type Bus,
  type CommandOutcome,
} from '@grevy/protocol';
import { refusal, type Refusal } from '@grevy/scaling';
import { PURGE_TIMEOUT_MS } from '../limits.js';

/** Purges all partitions. Returns undefined on success, or the reason for the failure. */
export async function purgePartitions(bus: Bus): Promise<Refusal | undefined> {
  const outcome = await send(bus, 'PURGE');
  switch (outcome.kind) {
    case 'accepted':
      return undefined;
    case 'rejected':
      return refusal(outcome.rejectionType === 'FORBIDDEN' ? 'forbidden' : 'conflict', outcome.reason);
    case 'failed':
      if (outcome.code !== 'TIMEOUT' && outcome.code !== 'OUTCOME_UNKNOWN') {
        return refusal('unavailable', outcome.message);
      }
      return refusal(
        'timed-out',
        `${outcome.message}. A purge that has begun goes on when all partitions process commands. Repeat it then, so that the documents are deleted, too.`,
      );
  }
}

/**
 * Returns a conflict error if the partitions are still executing a purge. That can be the case after the purge request has timed
 * out, or if another coordinator started the purge.
 */
export async function runningPurge(bus: Bus): Promise<Refusal | undefined> {
  const outcome = await send(bus, 'QUERY');
  if (outcome.kind === 'failed') return refusal('unavailable', `${outcome.message}. Repeat the request.`);
  const isRunning =
    outcome.kind === 'accepted' && outcome.record.valueType === 'PURGE' && outcome.record.value.changeId > 0;
  if (!isRunning) return undefined;
  return refusal('conflict', 'A purge is still running. It ends when all partitions process commands.');
}

function send(bus: Bus, intent: 'PURGE' | 'QUERY'): Promise<CommandOutcome> {
  const request = {
    partitionId: PURGE_PARTITION_ID,
    valueType: 'PURGE',
    intent,
    key: NO_KEY,
    value: VALUE_TYPES.PURGE.value.create({}),
    authorizedTenants: [DEFAULT_TENANT_ID],
  } as const;
  return bus.send<'PURGE'>(request, PURGE_TIMEOUT_MS);
}
