/** Whether a partition has anything left to do at the present time of the wall clock. */
import type { Partition } from '@grevy/broker';
import { drainedDefinitions, jobQueueDueDate, pendingSubscriptions, SCHEDULED_KINDS } from '@grevy/engine';
import { isKey } from '@grevy/protocol';

export interface PartitionView {
  readonly leader: Partition | undefined;
  /** Of the last record that the explorer has read from the log. */
  readonly readPosition: number;
  readonly partitionIds: readonly number[];
  /** Of the last command from this partition that another one has on its log. */
  readonly lastSequenceAt: (receiver: number) => number | undefined;
  readonly nowMs: number;
}

/** @returns undefined for a partition at rest */
export function pendingWork(view: PartitionView): string | undefined {
  const { leader, readPosition, partitionIds, lastSequenceAt, nowMs } = view;
  if (leader === undefined) return 'there is no leader';
  if (leader.waitingCommands > 0 || leader.loopStatus.incomingCommands > 0) return 'commands are waiting';
  if (leader.loopStatus.appendedPosition !== readPosition || leader.confirmedPosition !== readPosition)
    return 'records are not committed';
  const { state } = leader.engine;
  const isDelivered = (receiver: number) =>
    state.outbox.queueOf(receiver).lastSequence === lastSequenceAt(receiver);
  if (!partitionIds.every(isDelivered)) return 'a command is on its way to another partition';
  if (state.pendingDistributions.size > 0) return 'a distribution is pending';
  if (pendingSubscriptions(state).next().done !== true) return 'a message subscription is pending';
  if (state.batchOperations.hasAny('execute')) return 'a batch operation is running';
  if (drainedDefinitions(state).length > 0) return 'a definition has drained';
  for (const [, queue] of state.jobPolicies.queues.entries())
    if (jobQueueDueDate(leader.engine.state, queue, nowMs) <= nowMs) return 'a job queue has work';
  // A hold postpones due work until the release, after which the next resting point demands it.
  if (state.imports.isOnHold) return undefined;
  for (const [intent, { findDue, workOf }] of Object.entries(SCHEDULED_KINDS)) {
    // Work that rests although it could take effect counts as pending, so a lost wake-up is a finding.
    const mayRest = (key: number) =>
      leader.isResting(key) && isKey(key) && workOf(state, key)?.isBlocked === true;
    if (findDue(state, nowMs, 1, mayRest).commands.length > 0) return `a command ${intent} is due`;
  }
  return undefined;
}
