// The law: whatever an exporter's callbacks return, pass or throw, no record is skipped, no other exporter is affected, and
// exporting starts again. A value of the wrong shape stops that exporter alone, with a message that names it.
import assert from 'node:assert/strict';
import type { ExporterController } from '@grevy/exporter-api';
import { PlayedExporter } from '@grevy/exporter-api/testing';
import { exporterProblem, isHealthy } from '@grevy/management';
import { timerRecord } from '@grevy/test-support/broker/exporting-partition';
import { propertyTest } from '@grevy/test-support/cases/quick-and-long';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { withChecksum } from '../../src/data-directory/json-checksum.js';
import { positionsOf, positionsText } from '../../src/exporting/position-store.js';
import { inBatches, range, SimulatedExporting, singly } from './simulated-exporting.js';

/** The log has so many records at the first start, and gets as many before each further one. */
const RECORDS = 9;

/** A value that depends on the position up to which the target really has all records. */
type Value = (truth: number) => unknown;

/** `OVERTAKEN` is beyond the log at the first start, and within it at the second. */
const OVERTAKEN = RECORDS + 4;
const WRONG_POSITIONS: readonly Value[] = [
  String,
  BigInt,
  (truth) => truth + 0.5,
  (truth) => [truth],
  ...[-2, NaN, Infinity, 2 ** 53, 1e9, true, {}, Symbol('position')].map((value) => () => value),
];
const WRONG_METADATA: readonly Value[] = [
  ...[1_700_000_000_000, 0, 5n, false, { since: 1 }, new Date(0), [300], Float64Array.of(1), () => 1],
  new Uint8Array(1024 * 1024 + 1),
].map((value) => () => value);
const THROWN = [
  new Error('down'),
  'down',
  undefined,
  null,
  7n,
  Symbol('down'),
  Object.create(null),
  Object.assign(new Error(), { message: () => 'down' }),
];

interface Step {
  readonly act: (truth: number, controller?: ExporterController) => unknown;
  readonly isWrong?: boolean;
  readonly throws?: boolean;
}

const right = (...acts: Step['act'][]): Step[] => acts.map((act) => ({ act }));
const wrong = (...acts: Step['act'][]): Step[] => acts.map((act) => ({ act, isWrong: true }));
const THROWING: Step[] = THROWN.map((error) => ({
  throws: true,
  act: () => {
    throw error;
  },
}));

const BATCH_OPEN = {
  right: right(
    () => undefined,
    () => null,
    (position) => ({ position }),
    (position) => ({ position, metadata: null }),
    (position) => ({ position, metadata: Uint8Array.of(1) }),
  ),
  wrong: wrong(
    (truth) => truth,
    String,
    (truth) => ({ last_position: truth }),
    () => ({ position: null }),
    () => ({ position: OVERTAKEN }),
    ...WRONG_POSITIONS.map((value) => (truth) => ({ position: value(truth) })),
    ...WRONG_METADATA.map((value) => (position) => ({ position, metadata: value(position) })),
  ),
};
const BATCH_EXPORT = {
  right: right(
    ...[undefined, null, 3, 'OK', [{ errorCode: 0 }], { rows: [] }, { refused: null }].map(
      (value) => () => value,
    ),
    ...[Uint8Array.of(1), 'text', [1, 2], new ArrayBuffer(2), null].map((metadata) => () => ({ metadata })),
  ),
  wrong: wrong(
    () => Uint8Array.of(1),
    (position) => [{ position, reason: 'no' }],
    (position) => ({ refused: { position, reason: 'no' } }),
    (position) => ({ refused: [position] }),
    (position) => ({ refused: [{ position }] }),
    ...WRONG_POSITIONS.map((value) => (truth) => ({ refused: [{ position: value(truth), reason: 'no' }] })),
    ...WRONG_METADATA.map((value) => (truth) => ({ metadata: value(truth) })),
  ),
};
const acknowledges = (position: Value, metadata?: Value) => (truth, controller) =>
  controller.updateLastExportedRecordPosition(position(truth), metadata?.(truth));
const CONTROLLER = {
  right: right(
    () => 5,
    ...[undefined, null, -Infinity, -1].map((value) => acknowledges(() => value)),
    ...[undefined, null, Uint8Array.of(1), [1]].map((value) => acknowledges(Number, () => value)),
    (_, controller) =>
      controller.updateLastExportedRecordPosition(controller.getLastExportedRecordPosition()),
  ),
  wrong: wrong(
    ...WRONG_POSITIONS.map((value) => acknowledges(value)),
    ...[...WRONG_METADATA, String].flatMap((value) => [
      acknowledges(Number, value),
      (truth, controller) => controller.replaceMetadata(value(truth)),
    ]),
  ),
};
const RECORD_OPEN = { ...CONTROLLER, wrong: [...CONTROLLER.wrong, ...wrong(acknowledges(() => OVERTAKEN))] };
/** These stop the exporter or not, depending on where the log ends. */
const DOUBTFUL = right(...[1, 5].map((ahead) => acknowledges((truth) => truth + ahead)), (_, controller) =>
  controller.reportBlocked(() => 'not text'),
);

interface Script {
  readonly shape: 'batch' | 'record';
  readonly open: readonly Step[];
  readonly export: readonly Step[];
  readonly close: readonly Step[];
}

/** Follows a script, and behaves well where the script has ended. It writes to a target that outlives it. */
function scripted(script: Script, target: Set<number>, done: Step[] = []) {
  const left = { open: [...script.open], export: [...script.export], close: [...script.close] };
  let controller;
  const truth = () => (target.has(1) ? range(1, 99).find((position) => !target.has(position + 1)) : -1);
  function next(callback: keyof typeof left, positions: readonly number[] = []) {
    const step = left[callback].shift();
    if (step?.throws !== true) for (const position of positions) target.add(position);
    if (step === undefined) return controller?.updateLastExportedRecordPosition(positions[0] ?? -1);
    done.push(step);
    return step.act(positions[0] ?? truth(), controller);
  }
  const close = () => next('close');
  return script.shape === 'batch'
    ? {
        configure: ({ setBatchLimits }) => setBatchLimits({ records: 2 }),
        open: async () => next('open'),
        // It empties the list, as an exporter does that sends its records in chunks.
        exportBatch: async ({ records }) =>
          next(
            'export',
            records.splice(0).map(({ position }) => position),
          ),
        close,
      }
    : {
        configure: () => undefined,
        open: (given) => ((controller = given), next('open')),
        export: ({ position }) => next('export', [position]),
        close,
      };
}

/** Exporting whose positions pass through the text of `exporters.json`. */
class Installation extends SimulatedExporting {
  file = '{}';
  readonly other = new Set<number>();

  run(exporter): Promise<void> {
    const positions = {
      load: async () => positionsOf(this.file, 'exporters.json'),
      save: async (saved) => void (this.file = positionsText(saved)),
    };
    const other = inBatches((batch) => batch.forEach((position) => this.other.add(position)));
    const exporters = [
      { id: 'mine', exporter, isCustom: true },
      { id: 'other', exporter: other },
    ];
    return this.start(exporters, { positions });
  }

  async crash(): Promise<void> {
    const { file } = this;
    await this.stop();
    this.file = file;
  }
}

const steps = (...kinds: (readonly Step[])[]) =>
  fc.array(fc.oneof(...kinds.map((kind) => fc.constantFrom(...kind))), { maxLength: 3 });
const SCRIPTS = fc.oneof(
  fc.record({
    shape: fc.constant('batch'),
    open: steps(BATCH_OPEN.right, BATCH_OPEN.wrong, THROWING),
    export: steps(BATCH_EXPORT.right, BATCH_EXPORT.wrong, THROWING),
    close: steps(THROWING),
  }),
  fc.record({
    shape: fc.constant('record'),
    open: steps(RECORD_OPEN.right, RECORD_OPEN.wrong, THROWING),
    export: steps(CONTROLLER.right, CONTROLLER.wrong, THROWING, DOUBTFUL),
    close: steps(CONTROLLER.right, CONTROLLER.wrong, THROWING),
  }),
);

async function checkLaw(script: Script, crashes: boolean): Promise<void> {
  const installation = new Installation();
  const target = new Set<number>();
  const behaving = { ...script, open: [], export: [], close: [] };
  for (const each of [script, script, behaving]) {
    const done: Step[] = [];
    await installation.append(RECORDS);
    await installation.run(scripted(each, target, done));
    await installation.pass(60_000);

    const status = structuredClone(installation.status());
    const [mine, other] = status.exporters;
    assert.equal(other.storedPosition, installation.log.lastPosition);
    assert.equal(exporterProblem(other, status) ?? status.storeFailure, undefined);
    if (done.some(({ isWrong }) => isWrong)) {
      assert.match(mine.failure ?? '', /^Exporter 'mine': expected .+ to be .+, but it was /);
      assert.equal(isHealthy(status), false);
    } else if (!done.some((step) => DOUBTFUL.includes(step))) {
      assert.equal(isHealthy(status), true);
    }
    await (crashes ? installation.crash() : installation.stop());
  }
  const sorted = (positions: Set<number>) => [...positions].sort((a, b) => a - b);
  assert.deepEqual(
    [sorted(target), sorted(installation.other)],
    [range(1, 3 * RECORDS), range(1, 3 * RECORDS)],
  );
}

propertyTest(
  'no callback makes a record get lost, or affects another exporter',
  { quick: 40, full: 600 },
  (numRuns) => fc.assert(fc.property(SCRIPTS, fc.boolean(), checkLaw), { numRuns }),
);

/** A script for each single step. */
const SINGLE_STEPS = [
  ['batch', 'open', BATCH_OPEN],
  ['batch', 'export', BATCH_EXPORT],
  ['record', 'open', RECORD_OPEN],
  ['record', 'export', CONTROLLER],
].flatMap(([shape, callback, kinds]) =>
  [...kinds.right, ...kinds.wrong].map((step) => ({
    script: { shape, open: [], export: [], close: [], [callback]: [step] },
    step,
  })),
);

test('the law holds for each value by itself', { tags: 'long' }, async () => {
  for (const { script } of SINGLE_STEPS) await checkLaw(script, true);
});

test('PlayedExporter rejects exactly the values that stop an exporter in a server', async () => {
  for (const { script, step } of SINGLE_STEPS) {
    const playing = PlayedExporter.start(scripted(script, new Set()), { logEnd: RECORDS }).then((played) =>
      played.play(range(1, RECORDS).map(timerRecord)),
    );
    await (step.isWrong ? assert.rejects(playing, /Exporter 'test': expected .+ to be /) : playing);
  }
});

describe('a custom exporter', () => {
  const collecting = (taken: number[], others = {}) =>
    inBatches((batch) => void taken.push(...batch), others);

  test.each([
    [
      { position: '7' },
      `a whole number: a record's position, or -1 for none, but it was '7'. Convert it with Number().`,
    ],
    [7, 'undefined or { position: number, metadata?: Uint8Array }, but it was 7.'],
    [{ position: 70 }, '(the log ends at 9), but it was 70.'],
  ])('that returns %j from open learns the right shape', async (value, message) => {
    const installation = new Installation();
    await installation.append(RECORDS);
    await installation.run(collecting([], { open: () => value }));
    expect(installation.exporter('mine').failure).toContain(message);
  });

  test('continues after the position that it acknowledges in open', async () => {
    const [installation, taken] = [new Installation(), []];
    await installation.append(RECORDS);
    const open = (controller) => controller.updateLastExportedRecordPosition(6);
    await installation.run({ ...singly((position) => void taken.push(position)), open });
    expect(taken).toEqual([7, 8, 9]);
  });

  test('can store metadata from open, before its first batch', async () => {
    const installation = new Installation();
    await installation.run(
      collecting([], { open: ({ position }) => ({ position, metadata: Buffer.of(7) }) }),
    );
    await installation.stop();
    expect(positionsOf(installation.file, '').get('mine').metadata).toEqual(Buffer.of(7));
  });

  test('that hangs in open is reported as blocked', async () => {
    const installation = new Installation();
    await installation.run({ ...singly(() => undefined), open: () => new Promise(() => undefined) });
    await installation.pass(60_000);
    expect(installation.exporter('mine').blocked.message).toMatch(/has not returned from open/);
  });

  test('whose target is behind the compacted log stops alone, and keeps its stored position', async () => {
    const [installation, taken] = [new Installation(), []];
    await installation.append(RECORDS);
    await installation.run(collecting([]));
    await installation.stop();
    await installation.log.compactBefore(7);

    await installation.run(collecting(taken, { open: () => ({ position: 2 }) }));
    expect(installation.exporter('mine').failure).toMatch(/'mine' has stopped at position 2 .*log no longer/);
    await installation.stop();

    await installation.append(1);
    await installation.run(collecting(taken));
    expect(taken).toEqual([10]);
  });

  // These entries are what 1.6.0 has stored for a text, a bare number, a fraction, a negative number and a far position.
  test.each([
    { position: '4', deliveredPosition: '4' },
    { position: 8, deliveredPosition: '4' },
    {},
    { position: null, deliveredPosition: null },
    { position: 4.5, deliveredPosition: 4.5 },
    { position: -5, deliveredPosition: -5 },
    { position: 1e21, deliveredPosition: 1e21 },
    { position: 1000, deliveredPosition: 1000, basePosition: 900 },
    { position: 1000 },
  ])('whose entry from 1.6.0 is %j gets all records of the log', async (entry) => {
    const [installation, taken] = [new Installation(), []];
    await installation.append(RECORDS);
    await installation.log.compactBefore(4);
    const mine = withChecksum({ ...entry, unresolvedRecords: 2, metadata: 'AQ==' });
    installation.file = JSON.stringify({ mine, other: withChecksum({ position: 6 }) });

    await installation.run(collecting(taken));
    await installation.stop();

    expect([taken, [...installation.other]]).toEqual([range(4, 9), [7, 8, 9]]);
    expect(installation.logLines).toEqual([
      expect.stringMatching(/^warn mine .*wrong position for the exporter 'mine'/),
    ]);
    expect(positionsOf(installation.file, '').get('mine')).toMatchObject({
      position: 9,
      unresolvedRecords: 2,
      metadata: Buffer.of(1),
    });
  });

  test('whose checked position is beyond the log shows that records are lost, which prevents the start', async () => {
    const [complete, shortened] = [new Installation(), new Installation()];
    await complete.append(RECORDS);
    await complete.run(collecting([]));
    await complete.stop();
    await shortened.append(RECORDS - 1);
    shortened.file = JSON.stringify({ mine: JSON.parse(complete.file).mine });
    await expect(shortened.run(collecting([]))).rejects.toThrow('records are lost');
  });
});
