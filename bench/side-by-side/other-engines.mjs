// This commit beside the released one and other engines, in turn: instances per second, processor time of each, and how
// long one takes at ten a second. Every commit is on disk before it is answered. ENGINES names some of them, WORK_SECONDS
// how long each is measured, after twice as long to warm up, ROUNDS how often all take their turn.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { HALF_A_KILOBYTE, percentiles, round } from '../end-to-end/workload.mjs';
import { fsyncMs } from '../end-to-end/fsync.mjs';
import { machine, print } from '../machine.mjs';
import { Dbos } from './dbos.mjs';
import { Grevy } from './grevy.mjs';
import { Operaton } from './operaton.mjs';
import { buildReleased, LATEST_RELEASE, RELEASED_COMMIT } from './released.mjs';

const WORK_SECONDS = Number(process.env.WORK_SECONDS ?? 10);
const ROUNDS = Number(process.env.ROUNDS ?? 3);
const STEADY = Number(process.env.STEADY ?? 100);
const IN_FLIGHT = 256;
/** V8 gives back what a start has needed when nothing has happened for some seconds. */
const IDLE_MS = 20_000;
const here = fileURLToPath(new URL('../../', import.meta.url));

const WITHOUT_READ_MODEL = ['--no-read-model', '--rest-port', '0'];
const PLATFORM_HTTP2 = { ZEEBE_BROKER_GATEWAY_NETWORK_HTTP2: 'platform', ZEEBE_CLIENT_HTTP2: 'platform' };

const ENGINES = {
  grevy: (directory) => Grevy.start(here, directory, WITHOUT_READ_MODEL),
  'grevy with http2: platform': (directory) =>
    Grevy.start(here, directory, WITHOUT_READ_MODEL, PLATFORM_HTTP2),
  'grevy as installed': (directory) => Grevy.start(here, directory, ['--rest-port', '0']),
  [`grevy ${RELEASED_COMMIT}`]: (directory) => Grevy.start(buildReleased(), directory),
  [`grevy ${LATEST_RELEASE} as installed`]: (directory) =>
    Grevy.start(buildReleased(LATEST_RELEASE), directory, ['--rest-port', '0']),
  'Operaton on H2': (directory) => Operaton.start(directory, false),
  'Operaton on PostgreSQL': (directory) => Operaton.start(directory, true),
  'DBOS on PostgreSQL': (directory) => Dbos.start(directory),
};

/** The first instances cost several times more, while the code is compiled. Gives the instances a second at the end. */
async function warmUp(engine) {
  let rate = IN_FLIGHT;
  for (let seconds = 0; seconds < 2 * WORK_SECONDS;) {
    const count = Math.ceil(2 * rate);
    const taken = await engine.run(count, IN_FLIGHT, HALF_A_KILOBYTE);
    rate = count / taken;
    seconds += taken;
  }
  return rate;
}

async function measured(engine, count) {
  const before = await engine.usage();
  const seconds = await engine.run(count, IN_FLIGHT, HALF_A_KILOBYTE);
  const after = await engine.usage();
  const latencies = await engine.steady(STEADY, 100);
  return {
    instancesPerSecond: count / seconds,
    cpuMs: (after.allCpuMs - before.allCpuMs) / count,
    serverCpuMs: (after.serverCpuMs - before.serverCpuMs) / count,
    latencies,
  };
}

function median(values) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
}

async function oneRound(start, isFirst) {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));
  try {
    const engine = await start(directory);
    if (engine === undefined) return undefined;
    const { rssMb } = await engine.usage();
    if (isFirst) await sleep(IDLE_MS);
    const idle = await engine.usage();
    const result = await measured(engine, Math.ceil(WORK_SECONDS * (await warmUp(engine))));
    await engine.stop();
    return { ...result, firstInstanceMs: engine.firstInstanceMs, rssMb, idleRssMb: idle.rssMb };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

function summary(rounds) {
  const of = (name) => median(rounds.map((result) => result[name]));
  return {
    instancesPerSecond: Math.round(of('instancesPerSecond')),
    cpuMsPerInstance: round(of('cpuMs'), 3),
    serverCpuMsPerInstance: round(of('serverCpuMs'), 3),
    createToCompletedMsAt10PerSecond: percentiles(rounds.flatMap(({ latencies }) => latencies)),
    firstInstanceMs: Math.round(of('firstInstanceMs')),
    rssMbAfterFirstInstance: Math.round(of('rssMb')),
    idleRssMb: Math.round(rounds[0].idleRssMb),
  };
}

const names = process.env.ENGINES?.split(',') ?? Object.keys(ENGINES);
const rounds = new Map(names.map((name) => [name, []]));
for (let i = 0; i < ROUNDS; i += 1) {
  for (const name of names) {
    const result = await oneRound(ENGINES[name], i === 0);
    if (result !== undefined) rounds.get(name).push(result);
  }
}
const measuredOnes = [...rounds].filter(([, of]) => of.length > 0);
const results = Object.fromEntries(measuredOnes.map(([name, of]) => [name, summary(of)]));
console.error(
  [
    '| | instances/s | CPU ms each, all processes | server | create → completed, p50 / p99 ms |',
    '| --- | --- | --- | --- | --- |',
    ...Object.entries(results).map(
      ([name, result]) =>
        `| ${name} | ${result.instancesPerSecond} | ${result.cpuMsPerInstance} | ${result.serverCpuMsPerInstance} | ${result.createToCompletedMsAt10PerSecond.p50} / ${result.createToCompletedMsAt10PerSecond.p99} |`,
    ),
  ].join('\n'),
);
print({
  benchmark: 'side by side',
  machine: machine(),
  fsyncMs: await fsyncMs(tmpdir()),
  fsyncMsAt10PerSecond: await fsyncMs(tmpdir(), 100),
  workSeconds: WORK_SECONDS,
  rounds: ROUNDS,
  results,
});
