/**
 * `npm run simulate`: runs many seeds, prints the failing ones, and exits with code 1 if there are any. It simulates a shared log
 * by default, whole clusters with `--cluster`, failovers under clients that never retry with `--failovers`, and changes of a
 * cluster's configuration with `--scaling`. `--busy-scaling` runs these changes under many clients that never retry.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { runSeeds } from './seed-run.js';
import type { SeedOutcome } from './seed-thread.js';

const PROGRESS_MS = 10_000;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '1000' },
    first: { type: 'string', default: '1' },
    workers: { type: 'string', default: String(availableParallelism()) },
    cluster: { type: 'boolean', default: false },
    failovers: { type: 'boolean', default: false },
    'busy-scaling': { type: 'boolean', default: false },
    scaling: { type: 'boolean', default: false },
  },
});
const [first, count, threads] = [values.first, values.seeds, values.workers].map(Number) as [
  number,
  number,
  number,
];
if (![first, count, threads].every(Number.isSafeInteger) || count < 1 || threads < 1) {
  console.error(
    'Usage: npm run simulate -- [--cluster | --failovers | --scaling | --busy-scaling] [--first SEED] [--seeds COUNT] [--workers COUNT]\n' +
      'Workers are threads; by default there is one for each processor.',
  );
  process.exit(2);
}

const simulation = (['cluster', 'failovers', 'scaling', 'busy-scaling'] as const).find(
  (name) => values[name],
);
const totals = new Map<string, number>();
const failed: number[] = [];
let ended = 0;
let lastLineMs = SYSTEM_RUNTIME.monotonicMs();

function note(outcome: SeedOutcome): void {
  ended += 1;
  if ('problem' in outcome) {
    const { seed, problem } = outcome;
    failed.push(seed);
    console.error(`Seed ${seed}: ${problem}`);
    console.error(
      `  again: npm run simulate -- ${simulation === undefined ? '' : `--${simulation} `}--first ${seed} --seeds 1`,
    );
  } else {
    for (const [name, number] of Object.entries(outcome.counts)) {
      totals.set(name, (totals.get(name) ?? 0) + number);
    }
  }
  const nowMs = SYSTEM_RUNTIME.monotonicMs();
  if (nowMs - lastLineMs < PROGRESS_MS || ended === count) return;
  lastLineMs = nowMs;
  console.log(`${ended} of ${count} seeds, ${failed.length} failed`);
}

await runSeeds({
  simulation: simulation ?? 'log',
  first,
  count,
  threads,
  onOutcome: note,
});
const { user, system } = process.cpuUsage();
const sums = [...totals].map(([name, number]) => `${name}: ${number}`).join(', ');
const seconds = ((user + system) / 1e6 / count).toFixed(2);
console.log(`${count} seeds, ${failed.length} failed; ${sums}; ${seconds} s of processor time each.`);
if (failed.length > 0) console.log(`Failed: ${failed.sort((a, b) => a - b).join(', ')}`);
process.exit(failed.length === 0 ? 0 : 1);
