/**
 * The PURGE commands (spec 33 §8, ADR 154). Commands that are on their way between partitions must not outlast a purge, so it
 * has three steps:
 *  1. CLEAR, from the first partition to the others: each deletes its state, and so has nothing more to send.
 *  2. FLUSH, among these others: it arrives behind all that its sender has sent before. Then the sender acknowledges its CLEAR.
 *  3. FINISH, from the first partition: each deletes what has arrived meanwhile. Then the client gets its response.
 *
 * A single partition needs only the last step.
 */
import {
  NO_KEY,
  PURGE_PARTITION_ID,
  VALUE_TYPES,
  type Key,
  type PurgeValue,
  type RecordOf,
} from '@grevy/protocol';
import {
  acknowledgeDistribution,
  otherPartitions,
  stepDistributor,
} from '../../behaviours/partitions/command-distribution.js';
import { currentPartitionCount, readyPartitionCount } from '../../behaviours/partitions/partitions.js';
import { dueListenerConfiguration } from '../../checks/global-listeners.js';
import { OUTLASTING_COMMANDS } from '../../events/purge.js';
import { editedPolicies } from '../../job-policies/configured-policies.js';
import { type Processing, waitsOf } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import type { CommandHandler } from '../handler.js';

const { value: purgeValue } = VALUE_TYPES.PURGE;

export const startPurge: CommandHandler<'PURGE'> = {
  process(processing) {
    const { isClockAdjustable, allowsPurge } = processing.environment;
    const partitionCount = currentPartitionCount(processing);
    const { clearedId, completedId } = processing.state.purges.value;
    if (isClockAdjustable !== true && allowsPurge !== true) {
      processing.rejectAndRespond(
        'FORBIDDEN',
        `The leader of partition ${PURGE_PARTITION_ID} has neither the setting zeebe.clock.controlled nor grevy.data.allowPurge.`,
      );
      return;
    }
    if (clearedId > completedId) {
      processing.rejectAndRespond('INVALID_STATE', `The purge with change id ${clearedId} is still running.`);
      return;
    }
    if (readyPartitionCount(processing) < partitionCount) {
      processing.rejectAndRespond(
        'INVALID_STATE',
        'Partitions are being added. Purge when that is complete.',
      );
      return;
    }
    const changeId = completedId + 1;
    const key = processing.newKey();
    if (partitionCount === 1) {
      purgePartition(processing, key, changeId);
      processing.respond('PURGE', 'COMPLETED', key, completePurge(processing, key, changeId));
      return;
    }
    deleteState(processing, 'CLEARED', key, changeId);
    distributeStep(processing, 'CLEAR', key, { changeId });
    processing.awaitResult(key, []);
  },
};

export const clearPartition = distributedStep((processing, command) => {
  const { key: clearKey, value } = command;
  deleteState(processing, 'CLEARED', clearKey, value.changeId);
  // This partition sends a FLUSH to the other partitions, to confirm that its earlier commands have arrived there. Partition 1
  // needs no FLUSH, because it gets the acknowledgement of CLEAR, which also arrives after those commands.
  const others = otherPartitions(processing).filter((partitionId) => partitionId !== PURGE_PARTITION_ID);
  if (others.length === 0) acknowledgeDistribution(processing, command);
  else distributeStep(processing, 'FLUSH', processing.newKey(), { ...value, clearKey }, others);
});

export const flushPartition = distributedStep((processing, command) => {
  processing.event('PURGE', 'FLUSHED', command.key, command.value);
  acknowledgeDistribution(processing, command);
});

export const finishPurge = distributedStep((processing, command) => {
  purgePartition(processing, command.key, command.value.changeId);
  acknowledgeDistribution(processing, command);
});

/** Takes the next step of a purge, after every partition has acknowledged the step with this key. */
export function continuePurge(processing: Processing, key: Key, step: string, value: PurgeValue): void {
  const { changeId, clearKey } = value;
  if (step === 'FLUSH') {
    acknowledgeDistribution(processing, { valueType: 'PURGE', intent: 'CLEAR', key: clearKey });
  } else if (step === 'CLEAR') {
    const finishKey = processing.newKey();
    purgePartition(processing, finishKey, changeId);
    distributeStep(processing, 'FINISH', finishKey, { changeId, clearKey: key });
  } else {
    const completed = completePurge(processing, key, changeId);
    const client = processing.takeAwaitedResult(clearKey);
    if (client !== undefined) processing.respondTo(client.requestId, 'PURGE', 'COMPLETED', key, completed);
  }
}

/** Builds the response to PURGE QUERY. */
export function runningPurge({ purges }: EngineState): PurgeValue {
  const { clearedId, completedId } = purges.value;
  return purgeValue.create({ changeId: clearedId > completedId ? clearedId : 0 });
}

/** Wraps the handler of a distributed step. A resent step may arrive after its purge has ended, and must then delete nothing. */
function distributedStep(
  process: (processing: Processing, command: RecordOf<'PURGE'>) => void,
): CommandHandler<'PURGE'> {
  return {
    process(processing, command) {
      const { changeId } = command.value;
      if (changeId > processing.state.purges.value.purgedId) {
        process(processing, command);
        return;
      }
      processing.reject('ALREADY_EXISTS', `Expected purge ${changeId} to be running, but it has ended here`);
      acknowledgeDistribution(processing, command);
    },
  };
}

const distributeStep = stepDistributor('PURGE');

export function purgePartition(processing: Processing, key: Key, changeId: number): void {
  deleteState(processing, 'PURGED', key, changeId);
  const configuration = dueListenerConfiguration(
    processing.state,
    processing.environment.globalListeners ?? [],
  );
  if (configuration?.valueType === 'GLOBAL_LISTENER_BATCH') {
    processing.newEvent('GLOBAL_LISTENER_BATCH', 'CONFIGURED', configuration.value);
  }
}

function completePurge(processing: Processing, key: Key, changeId: number): PurgeValue {
  const value = purgeValue.create({ changeId });
  processing.event('PURGE', 'COMPLETED', key, value);
  const { state, environment } = processing;
  for (const policy of editedPolicies(state, environment.jobPolicies))
    processing.followUp('JOB_POLICY', 'CONFIGURE', NO_KEY, policy);
  return value;
}

function deleteState(processing: Processing, event: 'CLEARED' | 'PURGED', key: Key, changeId: number): void {
  const commandPosition = processing.initialCommand.position;
  processing.event('PURGE', event, key, { changeId, clearKey: NO_KEY, commandPosition });
  for (const [awaitedKey, awaited] of processing.awaitedResults) {
    if (OUTLASTING_COMMANDS.has(awaited.valueType)) continue;
    processing.takeAwaitedResult(awaitedKey);
    const reason = 'Expected to wait for the result, but the cluster was purged';
    for (const { requestId } of waitsOf(awaited))
      processing.respondRejectedTo(requestId, 'PURGE', 'NOT_FOUND', reason);
  }
}
