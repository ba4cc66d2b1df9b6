// After every step of every golden transcript, the reader of records must give the entries that the engine reads from its state.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleInMemory, readRecords, readWhole } from '@grevy/import';
import {
  counterOfKey,
  entryDifferences,
  isListUpdate,
  LATEST_RECORD_FORMAT,
  membersOf,
  readForeignRecord,
  recordInFormat,
  recordToJsonIn,
} from '@grevy/protocol';
import { exportedState } from '@grevy/test-support/engine/moved-state';
import {
  limitsOf,
  parseTranscript,
  partitionCountOf,
  TranscriptPlayer,
} from '@grevy/test-support/transcripts/transcript';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../packages/engine/test/transcripts', import.meta.url));
const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.transcript'))
  .sort();

/** The steps that leave commands waiting, on the log or on the network, and those that end that. */
const UNREST = /^(pause|hold)\b/;
const REST = /^(resume|release)\b/;

/** The next step is a command that no client can send, and leaves an incident without its job. */
const LAST_STEPS: Readonly<Record<string, number>> = { 'commands/job-rejections.transcript': 38 };

/** No record format shows these. */
const UNEXPORTED =
  /(value\.startedBy|taskCompletions|caughtError|formerProcesses|keptDeclarations|changedConditionKeys|actor|actorSource|value\.leaseToken|value\.secretPlaces)(, |$)/g;

test.each(files)('%s', async (name) => {
  const transcript = parseTranscript(readFileSync(join(root, name), 'utf8'));
  const player = new TranscriptPlayer(transcript.blocks, partitionCountOf(transcript), limitsOf(transcript));
  const source = new ExportedRecords(player.cluster.partitions);
  let unrest = 0;
  for (const [index, { command }] of transcript.steps.slice(0, LAST_STEPS[name]).entries()) {
    player.play(command);
    unrest += Number(UNREST.test(command)) - Number(REST.test(command));
    if (command === 'lose' || player.cluster.journal.some(isListUpdate)) return;
    if (unrest > 0) continue;
    const place = `after step ${index + 1}, '${command}'`;
    const stored = exportedState(player.cluster);
    const bundle = await bundleInMemory(readRecords(source));
    const hierarchies = await readWhole(bundle, 'hierarchies');
    // An export does not begin while a definition drains, and no record shows the steps that a suspension holds back.
    const isDraining = player.cluster.partitions.some(
      ({ state }) => [...state.drainingDefinitions.all].length > 0,
    );
    const isHeldBack = stored.hierarchies.some(({ findings }) =>
      findings.some(({ kind }) => kind === 'suspended-step'),
    );
    if (isDraining || isHeldBack || bundle.source.findings.some(({ kind }) => kind === 'deleted-definition'))
      continue;

    const complete = bundle.source.evidence.completeFrom.filter((key) => counterOfKey(key) === 0);
    if (hierarchies.length > 0) expect(complete, place).toHaveLength(source.partitions.length);

    const rejections = (all) =>
      all.flatMap(({ findings }) =>
        findings.filter(({ verdict }) => verdict === 'rejected').map(({ kind }) => kind),
      );
    expect(rejections(hierarchies), place).toEqual(rejections(stored.hierarchies));
    const differences = entryDifferences(
      [
        ...(await readWhole(bundle, 'resources')),
        ...hierarchies.flatMap(({ entries }) => entries),
        ...(await readWhole(bundle, 'messages')),
      ],
      [...stored.resources, ...stored.hierarchies.flatMap(({ entries }) => entries), ...stored.messages],
    );
    expect(
      differences.filter((text) => !text.replace(UNEXPORTED, '').endsWith(' in ')),
      place,
    ).toEqual([]);
  }
});

/** As an exporter of the newest format writes them, and as the import parses them. */
class ExportedRecords {
  readonly partitions;
  readonly #parsed = new WeakMap();

  constructor(private readonly drivers) {
    this.partitions = drivers.map((_, index) => ({ partitionId: index + 1, lastPosition: Infinity }));
  }

  async *read(partitionId: number) {
    for (const record of this.drivers[partitionId - 1].records) {
      const shown =
        record.recordType === 'EVENT' &&
        !this.#parsed.has(record) &&
        recordInFormat(LATEST_RECORD_FORMAT, record);
      if (shown)
        this.#parsed.set(
          record,
          readForeignRecord(membersOf(recordToJsonIn(LATEST_RECORD_FORMAT, shown))).record,
        );
      if (this.#parsed.has(record)) yield this.#parsed.get(record);
    }
  }

  findings = () => [];
  close = () => undefined;
}
