// Whenever the shadow run finds an instance alike, `replay` prints a test of it that passes: for seeded random histories, and
// for the golden transcripts.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isInstanceStart, keyToText, type AnyRecord } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { exportedLines } from '@grevy/test-support/engine/exported-file';
import { RandomClient } from '@grevy/test-support/engine/random-client';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';
import { processArbitrary } from '@grevy/test-support/models/random-block';
import { RandomMigrations } from '@grevy/test-support/models/random-versions';
import {
  limitsOf,
  parseTranscript,
  partitionCountOf,
  TranscriptPlayer,
} from '@grevy/test-support/transcripts/transcript';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { replay } from '../src/replay/index.js';
import { readRecordLines } from '../src/replay/record-lines.js';
import { recordingOf } from '../src/replay/recorded-instance.js';
import { NotRepeatable } from '../src/replay/replayer/outcome.js';
import { ReplayAttempts } from '../src/replay/replayer/replay-attempts.js';
import { runTest } from './support/printed-test.js';

const TRANSCRIPTS = join(import.meta.dirname, '../../engine/test/transcripts');
const LONG = { timeout: 600_000 };

/** The transcripts of which no test can be printed, with the reason. */
const NO_TEST = {
  'commands/incident-of-terminating-scope': 'a race',
  'commands/job-rejections': 'a command that no client can send',
  'commands/resource-deletion/draining': 'a deleted process',
  'commands/timer-cancel': 'a command that no client can send',
  'elements/boundary-event/job-completed-while-interrupted': 'a race',
  'elements/boundary-event/scope-interrupted': 'a race',
  'elements/call-activity/child-completes-while-terminating': 'a race',
  'elements/call-activity/completion-after-cancel': 'a race',
  'elements/call-activity/interrupted-before-called-process': 'a race',
  'elements/multi-instance-body/cancel-before-activation': 'a race',
};

/** Only the release tier takes every transcript. */
const STRIDE = process.env['GREVY_RELEASE_TEST'] === 'true' ? 1 : 8;

function isAlike(text: string, { partitionId, key }: AnyRecord): boolean {
  const records = readRecordLines(text).records.filter((record) => record.partitionId === partitionId);
  const start = records.filter(isInstanceStart).find((record) => record.key === key);
  try {
    return new ReplayAttempts('UTC').outcomeOf(recordingOf(records, start, undefined)).verdict === 'alike';
  } catch (error) {
    if (error instanceof NotRepeatable) return false;
    throw error;
  }
}

/** For each of the first instances: `passed`, `not alike`, or what has gone wrong. */
async function resultsOf(journal: readonly AnyRecord[]): Promise<string[]> {
  const text = exportedLines(journal, '8.10', false).join('\n');
  const roots = journal.filter(isInstanceStart).filter(({ value }) => value.parentProcessInstanceKey < 0);
  const results: string[] = [];
  for (const root of roots.slice(0, 4)) {
    try {
      const { test, resources } = replay(text, { instanceKey: keyToText(root.key), timeZone: 'UTC' });
      await runTest(test, resources);
      results.push('passed');
    } catch (error) {
      results.push(
        error.name === 'RefusedStep' && !isAlike(text, root)
          ? 'not alike'
          : `${keyToText(root.key)} ${error}`,
      );
    }
  }
  return results;
}

it('prints passing tests of random histories', LONG, async () => {
  const numRuns = Number(process.env['GREVY_RANDOM_RUNS'] ?? 10);
  const results: string[] = [];
  for (const [seed, generated] of (await fc.sample(processArbitrary, { numRuns, seed: 7 })).entries()) {
    const random = seededRandom(seed);
    const roll = (below: number) => Math.floor(random() * below);
    const model = { ...generated, listenerSeed: seed % 2 === 0 ? undefined : seed };
    const cluster = new TestCluster(seed % 4 < 2 ? 1 : 3);
    const migrations = seed % 3 === 0 ? new RandomMigrations(cluster, model, model.events, roll) : undefined;
    const client = new RandomClient(cluster, model, roll);
    client.deploy();
    for (let step = 0; step < 45; step++) {
      if (step % 15 === 0) client.create();
      client.step();
      if (step % 5 === 0) migrations?.migrateSomething();
    }
    if (seed % 5 > 0) client.finish();
    results.push(...(await resultsOf(cluster.journal)).map((result) => `run ${seed}: ${result}`));
  }
  expect(results.filter((result) => !result.endsWith(': passed'))).toEqual([]);
  expect(results.length).toBeGreaterThan(2 * numRuns);
});

it('prints passing tests of the golden transcripts', LONG, async () => {
  const results: string[] = [];
  for (const file of readdirSync(TRANSCRIPTS, { recursive: true, encoding: 'utf8' })) {
    const name = file.replace('.transcript', '').replaceAll('\\', '/');
    if (!file.endsWith('.transcript') || name.length % STRIDE > 0) continue;
    const transcript = parseTranscript(readFileSync(join(TRANSCRIPTS, file), 'utf8'));
    const player = new TranscriptPlayer(
      transcript.blocks,
      partitionCountOf(transcript),
      limitsOf(transcript),
    );
    for (const { command } of transcript.steps) player.play(command);
    for (const result of await resultsOf(player.cluster.journal))
      if (!(name in NO_TEST && result.includes('but a test cannot'))) results.push(`${name}: ${result}`);
  }
  expect(results.filter((result) => !/: (passed|not alike)$/.test(result))).toEqual([]);
  expect(results.filter((result) => result.endsWith(': passed')).length).toBeGreaterThan(400 / STRIDE);
});
