// A restore replays a log of any length within the memory budget of the state.
import { encodeRecords } from '@grevy/log';
import { MemoryCheckpoints } from '@grevy/store';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it, vi } from 'vitest';
import { appendAll } from '../src/backup/log-copy.js';
import { replayToEnd } from '../src/backup/partition-end.js';
import { APPENDED_BYTES_OF_RESTORE, STATE_BUDGET_BYTES } from '../src/limits.js';

const MODEL = 'process order\n  start: startEvent\n  charge: serviceTask type=charge\n  f1: start -> charge';
const VARIABLE_BYTES = 1_000_000;
const INSTANCES = 40;

/** One batch for each command. */
function longLog() {
  const engine = new EngineDriver();
  const batches = [];
  const log = (command: () => unknown) => {
    const firstPosition = engine.records.length + 1;
    command();
    batches.push({ firstPosition, payload: encodeRecords(engine.records.slice(firstPosition - 1)) });
  };
  log(() => engine.deploy([{ resourceName: 'order.bpmn', resource: Buffer.from(modelToXml(MODEL)) }]));
  for (let count = 0; count < INSTANCES; count++)
    log(() => engine.create('order', JSON.stringify({ text: String(count).padEnd(VARIABLE_BYTES, 'x') })));
  const end = { partitionId: 1, position: engine.records.length, keyCounter: engine.state.keys.counter };
  return { batches, end };
}

it('moves the state into checkpoints, from which a start continues', { tags: 'long' }, async () => {
  const { batches, end } = longLog();
  const checkpoints = new MemoryCheckpoints();
  const requireSpace = vi.fn();

  expect(await replayToEnd(1, checkpoints, batches, requireSpace)).toEqual(end);

  const bytesInMemory = requireSpace.mock.calls.map(([bytes]) => bytes);
  expect(Math.max(...bytesInMemory)).toBeLessThan(1.2 * STATE_BUDGET_BYTES);
  expect(checkpoints.sizeBytes).toBeGreaterThan(INSTANCES * VARIABLE_BYTES - STATE_BUDGET_BYTES / 2);
  expect(await replayToEnd(1, checkpoints, batches)).toEqual(end);
});

it('writes no checkpoint for which the disk has no space', { tags: 'long' }, async () => {
  const { batches } = longLog();
  const checkpoints = new MemoryCheckpoints();
  const failure = new Error('7 bytes are missing');

  await expect(replayToEnd(1, checkpoints, batches, () => Promise.reject(failure))).rejects.toBe(failure);

  expect(checkpoints.position).toBe(0);
});

it('keeps few large batches waiting for a slow log', async () => {
  const payload = new Uint8Array(APPENDED_BYTES_OF_RESTORE / 4);
  const batches = Array.from({ length: 20 }, (_, index) => ({
    firstPosition: index + 1,
    recordCount: 1,
    payload,
  }));
  let [waiting, mostWaiting] = [0, 0];
  const append = async () => {
    mostWaiting = Math.max(mostWaiting, ++waiting);
    await new Promise(setImmediate);
    waiting -= 1;
  };

  expect([await appendAll({ append }, batches), mostWaiting, waiting]).toEqual([20, 5, 0]);
});
