// Instances with many tasks on this commit and on the released one, in turn: ten tasks in a row, and one task for each of
// ITEMS items at once, all done by a streaming worker. INSTANCES says how many have the ten, ROUNDS how often both take turns.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fsyncMs } from '../end-to-end/fsync.mjs';
import { round } from '../end-to-end/workload.mjs';
import { machine, print } from '../machine.mjs';
import { Grevy } from './grevy.mjs';
import { buildReleased, RELEASED_COMMIT } from './released.mjs';

const INSTANCES = Number(process.env.INSTANCES ?? 2_000);
const ITEMS = Number(process.env.ITEMS ?? 5_000);
const ROUNDS = Number(process.env.ROUNDS ?? 3);
const IN_FLIGHT = 256;
const here = fileURLToPath(new URL('../../', import.meta.url));

const ENGINES = {
  grevy: (directory) => Grevy.start(here, directory, ['--no-read-model', '--rest-port', '0']),
  [`grevy ${RELEASED_COMMIT}`]: (directory) => Grevy.start(buildReleased(), directory),
};

async function measured(grevy, process, options) {
  const before = await grevy.usage();
  const seconds = await grevy.manyTasks(process, options);
  const after = await grevy.usage();
  const each = (name) => round((after[name] - before[name]) / options.count, 2);
  return { seconds, cpuMs: each('allCpuMs'), serverCpuMs: each('serverCpuMs') };
}

async function oneRound(start) {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));
  try {
    const grevy = await start(directory);
    await grevy.deployManyTasks();
    const items = { count: 1, inFlight: 1, variables: JSON.stringify({ count: ITEMS }) };
    // The first ones cost several times more, while the code is compiled.
    await grevy.manyTasks('row', { count: 500, inFlight: IN_FLIGHT, variables: '{}' });
    const row = await measured(grevy, 'row', { count: INSTANCES, inFlight: IN_FLIGHT, variables: '{}' });
    const all = await measured(grevy, 'items', items);
    await grevy.stop();
    return { row, items: all };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

function median(values) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
}

function summary(rounds) {
  const of = (kind, name) => median(rounds.map((result) => result[kind][name]));
  return {
    tenTasksInARow: {
      instancesPerSecond: Math.round(INSTANCES / of('row', 'seconds')),
      cpuMsPerInstance: of('row', 'cpuMs'),
      serverCpuMsPerInstance: of('row', 'serverCpuMs'),
    },
    itemsAtOnce: {
      seconds: round(of('items', 'seconds')),
      cpuMs: of('items', 'cpuMs'),
      serverCpuMs: of('items', 'serverCpuMs'),
    },
  };
}

const rounds = new Map(Object.keys(ENGINES).map((name) => [name, []]));
for (let i = 0; i < ROUNDS; i += 1) {
  for (const [name, start] of Object.entries(ENGINES)) rounds.get(name).push(await oneRound(start));
}
print({
  benchmark: 'many tasks, side by side',
  machine: machine(),
  fsyncMs: await fsyncMs(tmpdir()),
  instances: INSTANCES,
  items: ITEMS,
  rounds: ROUNDS,
  results: Object.fromEntries([...rounds].map(([name, of]) => [name, summary(of)])),
});
