/**
 * The law of variable documents (ADR 380): nobody can tell that the variables of a start are stored together. Each scenario runs
 * with and without documents, and all responses, jobs, searches, events and exported records must be the same. In every run, the
 * history has small blocks of values and crashes between them. `GREVY_FIRST_SEED=100 GREVY_RANDOM_RUNS=20` tries other scenarios.
 */
import { HIDDEN_TEXT } from '@grevy/read-model';
import { withoutDocuments } from '@grevy/test-support/engine/without-documents';
import { hasPostgres, type PostgresServer, startPostgres } from '@grevy/test-support/servers/postgres-server';
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { type Exploration, explore, exploreRoundTrips, repeatScenario } from '../src/explorer/exploration.js';
import type { CreateOracle } from '../src/explorer/oracle.js';
import { rightFromTheStartOracle } from '../src/explorer/oracles/corrections/right-from-the-start.js';
import { errorsOracle } from '../src/explorer/oracles/errors.js';
import { replayOracle } from '../src/explorer/oracles/replay.js';
import { ProductTime } from '../src/explorer/product/product-time.js';
import type { Scenario } from '../src/explorer/scenario.js';
import { CrashingHistories } from './variable-documents/crashing-histories.js';
import { findsDamage, outcomeOfDamage } from './variable-documents/damaged-values.js';
import { expire } from './variable-documents/expiry.js';
import { PostgresqlCopy } from './variable-documents/postgresql-copy.js';
import { REPAIRED_ORDERS, UNCHANGED_WORDS } from './variable-documents/repaired-orders.js';
import { Witness } from './variable-documents/witness.js';

const FIRST_SEED = Number(process.env.GREVY_FIRST_SEED ?? 1);
const SEEDS = Array.from(
  { length: Number(process.env.GREVY_RANDOM_RUNS ?? 3) },
  (_, index) => FIRST_SEED + index,
);
const MASKS = ['iban', 'key', 'claimId', 'taskContext*'];

interface Run {
  readonly witness: Witness;
  readonly histories: CrashingHistories;
}

type OraclesOf = (run: Run) => readonly CreateOracle[];
type Start = (oracles: readonly CreateOracle[]) => Promise<Exploration>;

/** Runs a scenario with documents, repeats it without them, and expects that both witnesses have seen the same. */
async function compare(start: Start, oraclesOf: OraclesOf) {
  const [own, other] = [0, 1].map(() => ({ witness: new Witness(), histories: new CrashingHistories() }));
  const allOf = (run: Run) => [
    errorsOracle,
    run.witness.oracle,
    run.histories.oracle,
    ...oraclesOf(run),
    scrubOf(run),
  ];

  const { scenario, finding, roundTrips } = await start(allOf(own));
  const repeated = await withoutDocuments(() => repeatScenario(scenario, allOf(other)));

  expect([finding?.message, repeated.finding?.message]).toEqual([undefined, undefined]);
  const [seen, expected] = [own.witness.seen, other.witness.seen];
  const index = seen.findIndex((each, at) => each !== expected[at]);
  expect(seen[index]).toBe(expected[index]);
  expect(seen.length).toBe(expected.length);
  expect(other.witness.documentCount).toBe(0);
  return { ...own, scenario, roundTrips };
}

/** The scrub notices values that are left in the index, which no search shows. */
const scrubOf =
  ({ histories }: Run): CreateOracle =>
  () => ({
    conclude() {
      for (const database of new Set(histories.projections.map(({ tables }) => tables.database)))
        expect(findsDamage(database)).toBe(false);
    },
  });

const repeating =
  (scenario: Scenario): Start =>
  (oracles) =>
    repeatScenario(scenario, oracles);

const withMasks = (scenario: Scenario): Scenario => ({
  ...scenario,
  installation: { ...scenario.installation, environment: { GREVY_REST_MASKEDVARIABLES: MASKS.join() } },
});

/**
 * The two runs take other checkpoints, so a random sequence would give them other delays and lease tokens afterwards. The lowest
 * of these constants also selects a state that is mostly evicted.
 */
function fixRandomness(seed: number): void {
  vi.spyOn(ProductTime.prototype, 'random').mockReturnValue([0.25, 0.5, 0.75][seed % 3]);
}

// Uploads get their time from the real clock.
beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => void vi.useRealTimers().restoreAllMocks());

let postgres: PostgresServer | undefined;
afterAll(() => postgres?.stop());

const everyStepSucceeds: CreateOracle = () => ({
  afterCall: ({ request, response }) =>
    expect(response, request.operation).toMatchObject({ isSuccess: true }),
});

const SCENARIOS = [
  {
    name: 'orders that are corrected, migrated, restarted and erased',
    seed: 0,
    isWritten: true,
    start: (oracles) => repeatScenario(REPAIRED_ORDERS, [...oracles, everyStepSucceeds]),
  },
  ...SEEDS.map((seed) => ({
    name: `seed ${seed}`,
    seed,
    isWritten: false,
    start: (oracles) => explore(seed, oracles),
  })),
];

describe.each(SCENARIOS)(
  'given $name, then nobody can tell whether variables are documents',
  ({ seed, isWritten, start }) => {
    beforeEach(() => fixRandomness(seed));
    let plain: ReturnType<typeof compare> | undefined;
    const comparePlain = () => (plain ??= compare(start, ({ witness }) => [replayOracle, witness.searches]));

    test('by responses, searches and records', async () => {
      const { witness, histories, scenario } = await comparePlain();

      expect(histories.crashCount).toBeGreaterThan(0);
      if (!isWritten) return;
      expect(scenario.steps).toHaveLength(REPAIRED_ORDERS.steps.length);
      expect([witness.documentCount, histories.blockCount].map((count) => count > 2)).toEqual([true, true]);
    });

    test('with masks', async () => {
      const { scenario, witness: searched } = await comparePlain();

      const { witness } = await compare(repeating(withMasks(scenario)), () => [searched.repeatedSearches]);

      if (isWritten) expect(witness.seen.join()).toContain(`Pay to ${HIDDEN_TEXT}`);
    });

    test('after retention', async () => {
      const { scenario, witness: searched } = await comparePlain();
      let removals = 0;
      const retentionOf =
        ({ histories }: Run): CreateOracle =>
        (product) => ({
          async inspect() {
            await product.advance(10);
            for (const projection of histories.projections) removals += expire(projection, product.nowMs);
          },
        });

      await compare(repeating(scenario), (run) => [retentionOf(run), searched.repeatedSearches]);

      if (isWritten) expect(removals).toBeGreaterThan(0);
    });

    test.skipIf(!hasPostgres)('in PostgreSQL', async () => {
      const { scenario } = await comparePlain();
      postgres ??= await startPostgres('admin', 'secret', 'localhost');
      const url = `postgresql://admin:secret@127.0.0.1:${postgres.port}/postgres`;
      const exportOf =
        ({ witness, histories }: Run): CreateOracle =>
        () => {
          const opened = PostgresqlCopy.open(url, MASKS);
          return {
            async inspect() {
              const copy = await opened;
              await copy.catchUp(histories.projections);
              witness.seen.push(...(await copy.rows()));
            },
            close: async () => (await opened).close(),
          };
        };

      const { witness } = await compare(repeating(scenario), (run) => [exportOf(run)]);

      const variables = witness.seen.filter((line) => line.startsWith('variables '));
      if (isWritten)
        for (const text of [...UNCHANGED_WORDS, '"name": "note", "value": null'])
          expect(variables.join()).toContain(text);
    });
  },
);

describe.each(SEEDS)('given seed %i, then nobody can tell whether variables are documents', (seed) => {
  beforeEach(() => fixRandomness(seed));

  test('by exporting instances and importing them', async () => {
    const { roundTrips } = await compare(
      (oracles) => exploreRoundTrips(seed, oracles),
      () => [],
    );

    expect(roundTrips).toHaveLength(3);
  });

  test('by correcting nested values and rows of loops', async () => {
    await compare(repeating({ ...REPAIRED_ORDERS, seed, steps: [] }), () => [rightFromTheStartOracle]);
  });
});

test('given a damaged value, then the scrub finds it and the same variables are salvaged, also after the last block', async () => {
  fixRandomness(0);
  const damageOf =
    ({ witness, histories }: Run): CreateOracle =>
    () => ({
      async conclude() {
        for (const word of UNCHANGED_WORDS) {
          const outcome = await outcomeOfDamage(histories.projections[0].tables.database, word);
          expect(outcome.isFound, word).toBe(true);
          witness.see(outcome);
        }
      },
    });

  await compare(repeating(REPAIRED_ORDERS), (run) => [damageOf(run)]);
});
