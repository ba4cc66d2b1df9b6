// After every step of every golden transcript, the state is exported and imported into new engines. These must then write the
// records that the transcript has for the remaining steps (spec 37 §9).
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { startImportDryRun } from '@grevy/engine';
import { entryDifferences, makeKey } from '@grevy/protocol';
import { expect, it } from 'vitest';
import {
  exportedState,
  importState,
  sendImport,
  type MovedState,
} from '@grevy/test-support/engine/moved-state';
import {
  limitsOf,
  parseTranscript,
  partitionCountOf,
  TranscriptPlayer,
  type Transcript,
} from '@grevy/test-support/transcripts/transcript';

const root = fileURLToPath(new URL('../../packages/engine/test/transcripts', import.meta.url));
const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.transcript'))
  .sort();

/** The steps that leave commands waiting, on the log or on the network, and those that end that. */
const UNREST = /^(pause|hold)\b/;
const REST = /^(resume|release)\b/;
/** The command line moves what these steps change through the usual commands. */
const SHARED_DATA = /^(stream |as |send\S* (tenants=\S+ )?(CLUSTER_VARIABLE|GLOBAL_LISTENER|CLOCK))/;

/** These transcripts end their round trips at the step with this number. */
const LAST_STEPS: Readonly<Record<string, number>> = {
  // It leaves an instance that waits for nothing, which an import rejects.
  'commands/timer-cancel.transcript': 2,
  // A command that no client can send makes a job with an incident activatable.
  'commands/job-rejections.transcript': 29,
  // The next steps name a deleted definition, or repeat the distribution of its deletion.
  'commands/process-instance-migration/reject-unknown-definition.transcript': 6,
  'commands/resource-deletion/two-partitions-repeated.transcript': 2,
  // The first partition has deleted a definition of which the second still has an instance. An import rejects that instance.
  'commands/resource-deletion/two-partitions-running.transcript': 3,
  // Its batches are too small for the commands of an import.
  'kernel/expiry-batch-limit.transcript': 0,
};

it.each(files)('%s', (name) => {
  const transcript = parseTranscript(readFileSync(join(root, name), 'utf8'));
  const source = playerOf(transcript);
  let unrest = 0;
  for (const [index, { command }] of transcript.steps.slice(0, LAST_STEPS[name]).entries()) {
    source.play(command);
    unrest += Number(UNREST.test(command)) - Number(REST.test(command));
    // A lost command is repeated by no later step of its own.
    if (command === 'lose') return;
    if (unrest === 0) continueInNewCluster(transcript, source, index + 1);
  }
});

function playerOf(transcript: Transcript): TranscriptPlayer {
  return new TranscriptPlayer(transcript.blocks, partitionCountOf(transcript), limitsOf(transcript));
}

function continueInNewCluster(transcript: Transcript, source: TranscriptPlayer, stepCount: number): void {
  const place = `after step ${stepCount}, '${transcript.steps[stepCount - 1]?.command}'`;
  const moved = exportedState(source.cluster);
  const kinds = moved.hierarchies.flatMap(({ findings }) => findings.map(({ kind }) => kind));
  // An export names these instances instead of moving them, and does not begin while a definition drains.
  if (kinds.includes('banned-instance') || kinds.includes('suspended-step')) return;
  if ([...source.cluster.partition(1).state.drainingDefinitions.all].length > 0) return;

  const target = playerOf(transcript);
  const { cluster } = target;
  for (const { command } of transcript.steps.slice(0, stepCount))
    if (SHARED_DATA.test(command)) target.play(command);
  for (const [index, partition] of cluster.partitions.entries())
    partition.now = source.cluster.partition(index + 1).now;

  expect(
    importState(
      cluster,
      moved,
      stepCount % 2 === 0 || 'maxBatchBytes' in limitsOf(transcript) ? 3 : Infinity,
    ),
    place,
  ).toEqual([]);
  expect(entryDifferences(entriesOf(moved), entriesOf(exportedState(cluster))), place).toEqual([]);
  if (stepCount === Math.ceil(transcript.steps.length / 2))
    expect(dryRunFindings(source, moved), place).toEqual([]);
  expect(sendImport(cluster, 1, 'RELEASE').outcome).toBe('PREPARING');

  // The steps name keys, so the new cluster is made to issue those that the source would issue.
  for (const [index, { state }] of cluster.partitions.entries())
    state.keys.restore(source.cluster.partition(index + 1).state.keys.counter);
  // The steps also look up what earlier records have, such as lease tokens.
  for (const [index, { records }] of cluster.partitions.entries())
    records.unshift(...source.cluster.partition(index + 1).records);
  cluster.journal.splice(0, Infinity, ...source.cluster.journal);
  for (const { command, golden } of transcript.steps.slice(stepCount)) {
    // A partition remembers waiting clients and doubted subscriptions only in memory.
    if (command === 'repeat-unanswered') return;
    if (command !== 'late-answer')
      expect(comparable(target.play(command)), `'${command}' ${place}`).toEqual(comparable(golden));
  }
}

function entriesOf({ resources, hierarchies, messages }: MovedState) {
  return [...resources, ...hierarchies.flatMap(({ entries }) => entries), ...messages];
}

function dryRunFindings(
  { cluster }: TranscriptPlayer,
  { highestCounter, resources, hierarchies, messages }: MovedState,
) {
  const { state, now } = cluster.partition(1);
  const dryRun = startImportDryRun({
    partitionCount: cluster.partitions.length,
    routingPartitionCount: cluster.partitions.length,
    highestKeys: [makeKey(1, highestCounter)],
    nowMs: now,
    clusterVariables: [...state.clusterVariables.table.entries()].map(([, value]) => value),
  });
  return [
    ...resources.flatMap((entry) => dryRun.resource(entry)),
    ...hierarchies.flatMap(({ rootKey, entries }) => dryRun.hierarchy(rootKey, entries)),
    ...messages.flatMap((entry) => dryRun.message(entry)),
  ];
}

/** Without what is new after an import: positions, lease tokens, and the keys of some subscriptions. The order of fields is ignored. */
function comparable(lines: readonly string[]): string[] {
  return lines.map((line) =>
    line
      .replace(/( (MESSAGE|MESSAGE_START_EVENT|SIGNAL|CONDITIONAL)_SUBSCRIPTION \w+) k\S+/, '$1')
      // An open subscription has inherited the marks of its former processes already, so the import opens it without them.
      .replace(/(\bE MESSAGE_SUBSCRIPTION (?!CREATED).*) formerProcesses=\[.*?\]/, '$1')
      .replace(/( MESSAGE_QUEUE .* subscriptionKey=)k\S+/, '$1')
      .replace(
        /subscriptionKeys=\[.*?\]|leaseToken=[\w-]+|errorEventPosition=\d+|Expected to process record .*/g,
        '',
      )
      .split(' ')
      .sort()
      .join(' '),
  );
}
