// Random processes on partitions in threads, over links that lose, delay, repeat and reorder: every instance ends, nothing
// is left and nothing is done twice, and what the threads write as checkpoints is what their logs give when they are
// replayed.
// GREVY_RANDOM_RUNS sets how many processes are tried, one after the other on the same partitions.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DEFAULT_LIMITS, Engine, EngineState, NO_JOB_STREAMS } from '@grevy/engine';
import { SegmentLog } from '@grevy/log';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { CheckpointStore } from '@grevy/store';
import * as fc from 'fast-check';
import { afterEach, expect, it } from 'vitest';
import { leftovers, messagesCorrelatedTwice, violationsOf } from '@grevy/test-support/engine/nothing-twice';
import { processArbitrary } from '@grevy/test-support/models/random-block';
import { RandomClient, type Roll } from '@grevy/test-support/engine/random-client';
import { recover } from '../../packages/broker/src/partition/recovery.js';
import { FaultyLinks } from './faulty-links.js';
import { ThreadedCluster } from './threaded-cluster.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 15);
const STEPS = 30;
const PARTITIONS = 3;

const directory = mkdtempSync(join(tmpdir(), 'grevy-threads-'));
let cluster: ThreadedCluster | undefined;
afterEach(async () => {
  await cluster?.close();
  rmSync(directory, { recursive: true, force: true });
});

it('random processes end on partitions in threads', { timeout: 240_000 + RUNS * 20_000 }, async () => {
  let roll: Roll = () => 0;
  const links = new FaultyLinks((below) => roll(below));
  const threads = await ThreadedCluster.start({
    dataDirectory: directory,
    partitionCount: PARTITIONS,
    maxCommandsInBatch: 12,
    links,
  });
  cluster = threads;
  const remaining = () => threads.partitions.flatMap(({ state }) => leftovers(state.tables.dump()));
  await fc.assert(
    fc.property(
      processArbitrary,
      fc.iterator(fc.nat(999), { minLength: Infinity }),
      async (process, dice) => {
        roll = (below) => (dice.next().value ?? 0) % below;
        const begin = threads.journal.length;
        const client = new RandomClient(threads, process, roll);
        client.deploy();
        await threads.settle();
        links.break();
        for (let step = 0; step < STEPS; step += 1) {
          if (step % 15 === 0) client.create();
          client.step();
          // Clients do not wait for each other.
          if (roll(3) === 0) await threads.settle();
        }
        await threads.settle();
        links.heal();
        // The threads go on after the last instance has ended: they repeat the lost flush of a message queue, and remove a deleted
        // definition at their next check.
        for (const _ of client.finishing(() => remaining().length === 0)) await threads.settle();

        expect(threads.failures).toEqual([]);
        expect(violationsOf(threads.journal.slice(begin))).toEqual([]);
        expect(messagesCorrelatedTwice(threads.journal.slice(begin))).toEqual([]);
        expect(remaining()).toEqual([]);
      },
    ),
    { numRuns: RUNS, endOnFailure: true },
  );
  expect(links.faults.lost).toBeGreaterThan(0);
  expect(links.faults.repeated).toBeGreaterThan(0);
  expect(links.faults.overtaken).toBeGreaterThan(0);

  await threads.stopBroker();
  for (const partition of threads.partitions) {
    const stored = await storedState(partition.partitionId);
    // A command that a link has delayed may have come after the last look at the log.
    await partition.replayUpTo(stored.position);
    expect(stored.state.tables.dump()).toEqual(partition.state.tables.dump());
    expect(stored.state.keys.counter).toBe(partition.state.keys.counter);
  }
});

/** The state that a restart would begin with, and where the log ends. */
async function storedState(partitionId: number): Promise<{ state: EngineState; position: number }> {
  const root = join(directory, 'partitions', String(partitionId));
  const checkpoints = CheckpointStore.open(join(root, 'state'));
  const log = await SegmentLog.open({ directory: join(root, 'log'), partitionId });
  const engine = new Engine(new EngineState(partitionId), {
    partitionId,
    partitionCount: PARTITIONS,
    brokerVersion: '8.3.13',
    limits: DEFAULT_LIMITS,
    jobStreams: NO_JOB_STREAMS,
    zone: 'UTC',
    random: () => 0.5,
  });
  const { replay } = await recover(engine, {
    log,
    logEnd: log.end,
    checkpoints,
    leader: { nodeId: 0, member: 'test', version: '8.3.13' },
    runtime: SYSTEM_RUNTIME,
  });
  expect(replay.replayedRecords).toBe(0);
  await log.close();
  await checkpoints.close();
  return { state: engine.state, position: replay.position };
}
