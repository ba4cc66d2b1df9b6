// After random work the read model says what the engine's state says, at every moment and whatever was interrupted.
// GREVY_RANDOM_RUNS sets how many processes are tried.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { AnyRecord } from '@grevy/protocol';
import type { EngineState } from '../../engine/src/index.js';
import { runningState } from '@grevy/test-support/read-model/running-state';
import { processArbitrary } from '@grevy/test-support/models/random-block';
import { RandomClient, type Roll } from '@grevy/test-support/engine/random-client';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { Projection } from '../src/projection/projection.js';
import { mergeOlderFile } from '../src/restoring/older-file/merge-older-file.js';
import { restore } from '../src/restoring/restore.js';
import { ScrubPass } from '../src/scrub/scrub-pass.js';
import { checkIfSmall } from '../src/storage/integrity.js';
import { openDatabase, withDatabase } from '../src/storage/open-database.js';
import type { Database } from '../src/storage/sqlite.js';
import { shownHistory } from './support/shown-history.js';
import { truthOf } from './support/engine-truth.js';
import { storedTruth, wrongCounters } from './support/stored-truth.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 25);
const STEPS = 40;
const NOW_MS = Date.parse('2026-12-24T12:00:00Z');

const directory = mkdtempSync(join(tmpdir(), 'read-model-'));
let files = 0;
afterAll(() => {
  rmSync(directory, { recursive: true });
});

function newFile(): string {
  files += 1;
  return join(directory, `${files}.db`);
}

/** Lets a random client work, and calls at random moments and at the end. */
async function withRandomWork(
  check: (cluster: TestCluster, roll: Roll) => void | Promise<void>,
  after: () => void,
) {
  await fc.assert(
    fc.property(
      processArbitrary,
      fc.iterator(fc.nat(999), { minLength: Infinity }),
      async (process, dice) => {
        const roll: Roll = (below) => (dice.next().value ?? 0) % below;
        const cluster = new TestCluster(1);
        const client = new RandomClient(cluster, process, roll);
        client.deploy();
        for (let step = 0; step < STEPS; step += 1) {
          if (step % 15 === 0) client.create();
          client.step();
          if (roll(8) === 0) await check(cluster, roll);
        }
        await check(cluster, roll);
        client.finish();
        await check(cluster, roll);
        after();
      },
    ),
    { numRuns: RUNS, endOnFailure: true },
  );
}

describe('after random work', { timeout: 60_000 + RUNS * 8_000 }, () => {
  let file: string;
  let database: Database;
  let projection: Projection;
  const begin = () => {
    file = newFile();
    database = openDatabase(file);
    projection = new Projection(database, 1);
  };
  beforeEach(begin);
  afterEach(() => {
    database.close();
  });
  const beginAnew = () => {
    // Neither check may take a sound file for a damaged one.
    checkIfSmall(database);
    for (const pass = new ScrubPass(database); pass.step() !== undefined;);
    database.close();
    begin();
  };
  const expectTruth = ({ state }: { readonly state: EngineState }) => {
    expect(storedTruth(database)).toEqual(truthOf(state));
    expect(wrongCounters(database)).toEqual([]);
  };

  it('the read model says what the engine says, also after it was killed', async () => {
    await withRandomWork((cluster, roll) => {
      const partition = cluster.partition(1);
      const { records } = partition;
      // given a read model that was killed after some of the records, whether it had written them or not
      const killedAfter = projection.writtenPosition + roll(50);
      for (const record of records.slice(0, killedAfter)) projection.apply(record);
      if (roll(2) === 0) projection.write();
      database.close();
      // when it goes on
      database = openDatabase(file);
      projection = new Projection(database, 1);
      for (const record of records.slice(projection.writtenPosition)) projection.apply(record);
      projection.write();
      // then it says what the engine says
      expectTruth(partition);
    }, beginAnew);
  });

  it('the read model says what the engine says after a gap in its records', async () => {
    await withRandomWork(async (cluster, roll) => {
      const partition = cluster.partition(1);
      const { records, state } = partition;
      // given a read model that has had some of the records, perhaps none, and a log that has only the newest
      const known = projection.writtenPosition + roll(60);
      for (const record of records.slice(0, known)) projection.apply(record);
      projection.write();
      const firstPosition = Math.min(projection.writtenPosition + 2 + roll(60), records.length + 1);
      expect(projection.lacks(firstPosition)).toBe(firstPosition > projection.writtenPosition + 1);
      // when what runs is restored from the engine's state
      const kept = records.slice(firstPosition - 1);
      // The sources and what was built of them are different classes to the compiler only.
      const built = state as unknown as Parameters<typeof runningState>[0];
      const past = { records: batches(kept), running: runningState(built, records.length) };
      await restore(projection, past, NOW_MS);
      // then it says what the engine says
      expectTruth(partition);
      expect(projection.lacks(records.length + 1)).toBe(false);
    }, beginAnew);
  });

  it('a backup fills a gap as far as it reaches, and leaves what is running as the engine has it', async () => {
    await withRandomWork(async (cluster, roll) => {
      // Each check makes four files.
      if (roll(6) > 0) return;
      const partition = cluster.partition(1);
      const { records, state } = partition;
      const fileWith = (count: number) => {
        const made = newFile();
        withDatabase(made, (each) => {
          const filled = new Projection(each, 1);
          for (const record of records.slice(0, count)) filled.apply(record);
          filled.write();
        });
        return made;
      };
      // A log and a backup are cut between the batches of two commands.
      const cuts = records.flatMap(({ sourceRecordPosition }, index) =>
        sourceRecordPosition < 0 && index > 0 ? [index] : [],
      );
      const [lostUntil = 1, backedUp = 1] = [cuts[roll(cuts.length || 1)], cuts[roll(cuts.length || 1)]];
      // given a read model that was lost, and filled from the engine's state and the rest of the log
      beginAnew();
      const running = runningState(state as never, records.length);
      await restore(projection, { records: batches(records.slice(lostUntil)), running }, NOW_MS);
      // when a backup is merged into it, twice
      const merge = () =>
        mergeOlderFile(file, fileWith(backedUp), { partitionIds: [1], deletions: [], nowMs: NOW_MS });
      merge();
      const merged = shownHistory(database);
      expect(merge().addedInstances).toBe(0);
      // then what is running is still right, and only the records between the backup and the log are missing
      expect(shownHistory(database)).toEqual(merged);
      expectTruth(partition);
      const { gaps } = new Projection(database, 1).progress;
      if (backedUp < lostUntil)
        expect(gaps).toMatchObject([{ fromPosition: backedUp, untilPosition: lostUntil }]);
      else {
        expect(gaps).toEqual([]);
        expect(merged).toEqual(withDatabase(fileWith(records.length), shownHistory));
      }
    }, beginAnew);
  });
});

async function* batches(records: readonly AnyRecord[]) {
  yield await Promise.resolve(records);
}
