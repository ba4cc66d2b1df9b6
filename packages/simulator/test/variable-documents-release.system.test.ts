/**
 * `variable-documents.system.test.ts` compares this version with itself. This test compares it with the real release 2.0.0, which
 * draws the scenarios and the searches. Every field that the release shows must have the same value in this version.
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { releasedServer } from '@grevy/test-support/clients/toolchains';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { CrashingHistories } from './variable-documents/crashing-histories.js';
import { REPAIRED_ORDERS } from './variable-documents/repaired-orders.js';
import { Witness } from './variable-documents/witness.js';

const FIRST_SEED = Number(process.env.GREVY_FIRST_SEED ?? 1);
const SEEDS = Array.from({ length: Number(process.env.GREVY_RANDOM_RUNS ?? 2) }, (_, index) => FIRST_SEED + index);

const released = await releasedServer();

async function explorerIn(packages: string) {
  const load = (module: string) => import(join(packages, 'simulator/dist/explorer', module));
  const { ProductTime } = await load('product/product-time.js');
  // The two runs take other checkpoints, so a random sequence would give them other delays and lease tokens afterwards.
  // The release has `random` as a field, which can be replaced only when an instance exists.
  const { now } = ProductTime.prototype;
  vi.spyOn(ProductTime.prototype, 'now').mockImplementation(function () {
    this.random = () => 0.5;
    return now.call(this);
  });
  return { ...(await load('exploration.js')), ...(await load('oracles/searches/searches-oracle.js')) };
}

// Uploads get their time from the real clock.
beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => void vi.useRealTimers().restoreAllMocks());

describe.skipIf(released === undefined)('release 2.0.0', () => {
  test.each(['repaired orders', ...SEEDS])('shows the same as this version, given the scenario %s', async (seed) => {
    const old = await explorerIn(join(released, '../../..'));
    const current = await explorerIn(fileURLToPath(new URL('../..', import.meta.url)));
    const [before, now] = [new Witness(old.searchesOracle), new Witness()];
    const oracles = [before.oracle, before.searches];

    const { scenario, finding } = await (typeof seed === 'number' ? old.explore(seed, oracles) : old.repeatScenario(REPAIRED_ORDERS, oracles));
    const repeated = await current.repeatScenario(scenario, [now.oracle, new CrashingHistories().oracle, before.repeatedSearches]);

    expect([finding?.message, repeated.finding?.message]).toEqual([undefined, undefined]);
    if (process.env.DUMP) (await import('node:fs')).writeFileSync(`/tmp/oracle-dump-${String(seed)[0]}.json`, JSON.stringify([before.seen, now.seen]));
    expect(now.seen.length).toBe(before.seen.length);
  });
});
