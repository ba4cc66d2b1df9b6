/** Determines whether a partition is idle, which means that it has nothing left to do at the current wall-clock time. */
import type { Partition } from '@grevy/broker';
import { drainedDefinitions, jobQueueDueDate, pendingSubscriptions, SCHEDULED_KINDS } from '@grevy/engine';
import { isKey } from '@grevy/protocol';

export interface PartitionView {
  readonly leader: Partition | undefined;
  /** The position of the last record that the explorer has read from the log. */
  readonly readPosition: number;
  readonly partitionIds: readonly number[];
  /** Returns the sequence number of the last command from this partition that the receiver has in its log. */
  readonly lastSequenceAt: (receiver: number) => number | undefined;
  readonly nowMs: number;
}

/** Describes the work that a partition still has to do, or returns undefined if it is idle. */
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
  // While the server is on hold for an import, due work is postponed, so it does not count as pending.
  if (state.imports.isOnHold) return undefined;
  for (const [intent, { findDue, workOf }] of Object.entries(SCHEDULED_KINDS)) {
    // The leader skips a blocked timer, job or message until an event unblocks it. This check accepts the skip only if the
    // engine's state still shows the item as blocked. If the leader has missed the unblocking, the item is reported as pending
    // work.
    const mayRest = (key: number) =>
      leader.isResting(key) && isKey(key) && workOf(state, key)?.isBlocked === true;
    if (findDue(state, nowMs, 1, mayRest).commands.length > 0) return `a command ${intent} is due`;
  }
  return undefined;
}
