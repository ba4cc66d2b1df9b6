// When a leader writes the steps of batch operations, and when it gives up on a selection.
import { expect, it } from 'vitest';
import { batchOperationScene } from '@grevy/test-support/engine/batch-operation-scene';
import { BatchOperationScheduler } from '../../src/core/batch-operation-scheduler.js';
import {
  BATCH_OPERATION_ITEMS_PER_STEP,
  BATCH_OPERATION_STEP_MS,
  MAX_RETRANSMISSION_TIMEOUT_MS,
  SELECTION_TIMEOUT_MS,
} from '../../src/limits.js';

/** The wall clock is pinned unless a test moves it. */
const at = (monotonicMs, nowMs = 0) => ({ nowMs, monotonicMs });

function leaderOf({ state }) {
  const written = [];
  const scheduler = new BatchOperationScheduler(
    state,
    { write: (commands) => written.push(...commands) },
    at(0),
  );
  return {
    scheduler,
    commandsAt(moment) {
      scheduler.check(moment);
      return written.splice(0);
    },
  };
}

it('writes a bounded step, and the next one only when that has been processed', () => {
  const { coordinator, instances, start } = batchOperationScene(1, BATCH_OPERATION_ITEMS_PER_STEP + 2);
  const { scheduler, commandsAt } = leaderOf(coordinator);
  expect(scheduler.restMs(at(0))).toBe(Infinity);
  start('CANCEL_PROCESS_INSTANCE', instances);

  const step = commandsAt(at(BATCH_OPERATION_STEP_MS));
  expect(step).toHaveLength(BATCH_OPERATION_ITEMS_PER_STEP);
  expect(commandsAt(at(1000))).toEqual([]);
  coordinator.receive(step);
  for (const command of step) scheduler.commandProcessed(command);
  expect(commandsAt(at(1000))).toHaveLength(2);
});

it('as a new leader, lets a cancellation that it may have missed arrive first', () => {
  const { cluster, instances, start } = batchOperationScene(2, 1);
  start('CANCEL_PROCESS_INSTANCE', instances);
  const { commandsAt } = leaderOf(cluster.partition(2));
  expect(commandsAt(at(MAX_RETRANSMISSION_TIMEOUT_MS))).toEqual([]);
  expect(commandsAt(at(2 * MAX_RETRANSMISSION_TIMEOUT_MS))).toHaveLength(1);
});

it('fails a selection that gets no further chunk, whatever the wall clock does', () => {
  const { coordinator, instances, create, addChunk } = batchOperationScene(1, 1);
  const key = create('CANCEL_PROCESS_INSTANCE');
  const { commandsAt } = leaderOf(coordinator);
  expect([...commandsAt(at(1000)), ...commandsAt(at(2000, 86_400_000))]).toEqual([]);
  addChunk(key, 1, instances);
  expect(commandsAt(at(2 * SELECTION_TIMEOUT_MS))).toEqual([]);
  expect(commandsAt(at(3 * SELECTION_TIMEOUT_MS))).toMatchObject([{ intent: 'FAIL', key }]);
});
