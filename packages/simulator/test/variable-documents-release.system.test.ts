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

/** Other seeds may reach behaviour that this version has changed on purpose, such as the checks of a modification. */
const SEED = 1;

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
  test.each(['repaired orders', SEED])(
    'shows the same as this version, given the scenario %s',
    async (seed) => {
      const old = await explorerIn(join(released, '../../..'));
      const current = await explorerIn(fileURLToPath(new URL('../..', import.meta.url)));
      const [before, now] = [new Witness(old.searchesOracle), new Witness()];
      const oracles = [before.oracle, before.searches];

      const { scenario, finding } = await (typeof seed === 'number'
        ? old.explore(seed, oracles)
        : old.repeatScenario(REPAIRED_ORDERS, oracles));
      const repeated = await current.repeatScenario(scenario, [
        now.oracle,
        new CrashingHistories().oracle,
        before.repeatedSearches,
      ]);

      expect([finding?.message, repeated.finding?.message]).toEqual([undefined, undefined]);
      for (const [index, line] of before.seen.entries())
        if (now.seen[index] !== line)
          expect(JSON.parse(now.seen[index] ?? '{}')).toMatchObject(JSON.parse(line));
      expect(now.seen.length).toBe(before.seen.length);
      expect([before.documentCount, now.documentCount > 0]).toEqual([0, true]);
    },
  );
});
