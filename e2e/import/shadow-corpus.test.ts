// The shadow run must find Grevy's own runs alike, from their events alone: every golden transcript, and random processes with
// random clients and migrations on three partitions.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openRecordSource, shadowRun } from '@grevy/import';
import type { AnyRecord } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { exportedLines, fileOfLines } from '@grevy/test-support/engine/exported-file';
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

const TRANSCRIPTS = join(import.meta.dirname, '../../packages/engine/test/transcripts');
const LONG = { timeout: 600_000 };

/** The runs that events alone do not determine, with the reason. */
const NOT_ALIKE = {
  'elements/boundary-event/flow-scope-about-to-terminate': 'the engine asks which commands wait in the batch',
  'elements/call-activity/maximum-depth': 'a limit is lowered',
  'elements/execution-listeners/process': 'a modification skips the start event that a message has triggered',
  'elements/message-throw-event/publish-message-of-8.3': 'a fresh deployment of the model is rejected',
  'elements/start-event/timer-cycle-fails': 'a shadow run does not repeat the timer that starts an instance',
  'elements/user-task/actors': 'only commands tell who has acted',
};

async function shadowRunOf(journal: readonly AnyRecord[]): Promise<{ alike: number; problems: string[] }> {
  const lines = exportedLines(journal, '8.10', false);
  if (lines.length === 0) return { alike: 0, problems: [] };
  const source = await openRecordSource([fileOfLines(lines)]);
  const { total, processes } = await shadowRun(source).finally(() => source.close());
  const problems = processes.flatMap(({ causes, obstacles, incomplete }) => [
    ...causes,
    ...obstacles,
    ...(incomplete > 0 ? [{ incomplete }] : []),
  ]);
  return {
    alike: total.alike,
    problems: problems.map((problem) =>
      JSON.stringify(problem, (name, value) => (name === 'sharedPath' ? undefined : value)),
    ),
  };
}

/** The value types that Camunda exports by default since 8.8. */
const DEFAULT_TYPES = [
  'DEPLOYMENT',
  'PROCESS',
  'PROCESS_INSTANCE',
  'VARIABLE',
  'USER_TASK',
  'INCIDENT',
  'JOB',
];

/** A missing record may keep an instance from being repeated, but is no difference. */
async function differencesWithGaps(journal: readonly AnyRecord[], number: number): Promise<string[]> {
  const types = [...new Set(journal.map(({ valueType }) => valueType))];
  const { problems } = await shadowRunOf(
    journal.filter(({ valueType }) =>
      number % 2 === 0
        ? DEFAULT_TYPES.includes(valueType)
        : valueType !== types[(number >> 1) % types.length],
    ),
  );
  return problems.filter((problem) => problem.includes('"summary"'));
}

it('finds the instances of the golden transcripts alike', LONG, async () => {
  const unexpected: string[] = [];
  let alike = 0;
  for (const file of readdirSync(TRANSCRIPTS, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.transcript'),
  )) {
    const name = file.replace('.transcript', '');
    const transcript = parseTranscript(readFileSync(join(TRANSCRIPTS, file), 'utf8'));
    const player = new TranscriptPlayer(
      transcript.blocks,
      partitionCountOf(transcript),
      limitsOf(transcript),
    );
    for (const { command } of transcript.steps) player.play(command);
    const result = await shadowRunOf(player.cluster.journal);
    alike += result.alike;
    result.problems.push(...(await differencesWithGaps(player.cluster.journal, name.length)));
    if (!(name in NOT_ALIKE)) unexpected.push(...result.problems.map((problem) => `${name}: ${problem}`));
  }
  expect(unexpected).toEqual([]);
  expect(alike).toBeGreaterThan(500);
});

it('finds random runs alike, whatever their batches were', LONG, async () => {
  const numRuns = Number(process.env['GREVY_RANDOM_RUNS'] ?? 20);
  for (const [seed, generated] of (await fc.sample(processArbitrary, { numRuns, seed: 7 })).entries()) {
    const random = seededRandom(seed);
    const roll = (below: number) => Math.floor(random() * below);
    const model = { ...generated, listenerSeed: seed % 2 === 0 ? undefined : seed };
    const cluster = new TestCluster(3, { maxCommandsInBatch: [100, 100, 3, 1, 7][seed % 5] });
    const migrations = seed % 3 === 0 ? new RandomMigrations(cluster, model, model.events, roll) : undefined;
    const client = new RandomClient(cluster, model, roll);
    client.deploy();
    for (let step = 0; step < 45; step++) {
      if (step % 15 === 0) client.create();
      client.step();
      migrations?.migrateSomething();
      cluster.passRound();
    }
    client.finish();
    const { alike, problems } = await shadowRunOf(cluster.journal);
    expect(problems, `run ${seed}`).toEqual([]);
    expect(alike).toBeGreaterThan(0);
    expect(await differencesWithGaps(cluster.journal, seed), `run ${seed}`).toEqual([]);
  }
});
