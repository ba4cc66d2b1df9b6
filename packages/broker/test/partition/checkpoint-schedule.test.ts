// The replicas of a cluster take their checkpoints at different times (ADR 303).
import { EngineState } from '@grevy/engine';
import { LogError } from '@grevy/log';
import { InvariantError } from '@grevy/protocol';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { MemoryCheckpoints } from '@grevy/store';
import { expect, test } from 'vitest';
import { FROM_THE_BEGINNING } from '../../src/core/replay.js';
import { CheckpointSchedule } from '../../src/partition/checkpoint-schedule.js';

const BATCH = { payload: new Uint8Array() };

function follower(nodeId: number, partitionId: number, whenConfirmed = async () => undefined) {
  const runtime = new VirtualRuntime();
  const { tables, keys } = new EngineState(partitionId);
  const compactionPoint = { recentPosition: 0 };
  const core = {
    engine: { state: { tables, keys, compactionPoint } },
    lastPosition: 1,
    lastProcessedPosition: 0,
  };
  const listener = {};
  const schedule = new CheckpointSchedule(
    {
      core,
      runtime,
      listener,
      leader: { nodeId },
      log: { partitionId },
      checkpoints: new MemoryCheckpoints(),
      whenConfirmed,
      lowestExportedPosition: () => 1,
    },
    FROM_THE_BEGINNING,
  );
  const nextCheckpointMs = async () => {
    core.lastPosition += 1;
    await drive(runtime, new Promise((resolve) => (listener.checkpointTaken = resolve)), 120_000);
    return runtime.monotonicMs();
  };
  return { runtime, listener, core, schedule, compactionPoint, nextCheckpointMs };
}

test.each(['start', 'compaction point'])(
  'nine replicas keep their period, seconds apart, after a %s',
  async (event) => {
    const times: number[] = [];
    for (const replica of [0, 1, 2].flatMap((nodeId) => [1, 2, 3].map((id) => follower(nodeId, id)))) {
      if (event === 'compaction point') {
        replica.compactionPoint.recentPosition = 1;
        replica.schedule.appended(BATCH);
        expect(await replica.nextCheckpointMs()).toBeLessThan(2_000);
      }
      let periodicMs = 0;
      while (periodicMs < 60_000) periodicMs = await replica.nextCheckpointMs();
      times.push(periodicMs);
      expect(await replica.nextCheckpointMs()).toBe(periodicMs + 60_000);
    }

    expect(new Set(times.map((ms) => Math.floor(ms / 3_000))).size).toBe(9);
  },
);

test('a follower whose checkpoint has broken an invariant takes no further batch or checkpoint', async () => {
  const { core, schedule } = follower(0, 1);
  core.lastProcessedPosition = 2;
  await expect(schedule.take()).rejects.toThrow(InvariantError);
  core.lastPosition = 3;

  expect(() => schedule.appended(BATCH)).toThrow(InvariantError);
  await expect(schedule.take()).rejects.toThrow(InvariantError);
});

test.each([
  ['FENCED', false],
  ['CLOSED', false],
  ['CORRUPT', true],
])('a checkpoint whose log is %s counts as failed: %s', async (code, isFailure) => {
  const error = new LogError(code, 'No confirmation');
  const { runtime, listener, schedule } = follower(0, 1, () => Promise.reject(error));
  const failures = [];
  listener.checkpointFailed = (failure) => failures.push(failure);

  await drive(runtime, schedule.takeUnasked());

  expect(failures).toEqual(isFailure ? [error] : []);
});
