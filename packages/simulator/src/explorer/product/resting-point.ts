/** Whether a partition has anything left to do at the present time of the wall clock. */
import type { Partition } from '@grevy/broker';
import {
  drainedDefinitions,
  dueJobBackoffs,
  dueJobTimeouts,
  dueTimers,
  type EngineState,
  expiredMessages,
  pendingSubscriptions,
} from '@grevy/engine';
import { EndlessScenario } from '../product.js';

const DUE_CHECKS = Object.entries({
  'a timer': dueTimers,
  'the timeout of a job': dueJobTimeouts,
  'the end of a backoff': dueJobBackoffs,
  'the expiry of a message': expiredMessages,
});

export interface PartitionView {
  readonly leader: Partition | undefined;
  /** Of the last record that the explorer has read from the log. */
  readonly readPosition: number;
  readonly partitionIds: readonly number[];
  /** Of the last command from this partition that another one has on its log. */
  readonly lastSequenceAt: (receiver: number) => number | undefined;
  readonly nowMs: number;
}

/** @returns undefined for a partition at rest @throws EndlessScenario if the partition cannot come to rest */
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
  // A partition accepts the deletion of a definition only when its instances there have ended (spec 14 §5).
  const distributions = [...state.pendingDistributions.entries()];
  if (distributions.some(([, { started }]) => started.valueType !== 'RESOURCE_DELETION'))
    return 'a distribution is pending';
  if (pendingSubscriptions(state).next().done !== true) return 'a message subscription is pending';
  if (state.batchOperations.hasAny('execute')) return 'a batch operation is running';
  if (drainedDefinitions(state).length > 0) return 'a definition has drained';
  if (hasRejectedTimer(state, nowMs)) throw new EndlessScenario();
  const due = DUE_CHECKS.find(([, check]) => check(state, nowMs, 1, () => false).commands.length > 0);
  return due && `${due[0]} is due`;
}

/** While an incident holds up the completion of an element, its due timer is triggered and rejected repeatedly (spec 11 §11.17). */
function hasRejectedTimer(state: EngineState, nowMs: number): boolean {
  return [...state.timers.table.entries()].some(
    ([, { value }]) =>
      value.dueDate <= nowMs &&
      state.elementInstances.get(value.elementInstanceKey)?.state === 'ELEMENT_COMPLETING',
  );
}
