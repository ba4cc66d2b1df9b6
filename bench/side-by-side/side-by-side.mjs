// Products as installed, in alternating rounds: saturated, at 10 instances per second and idle, and their start.
// The method and the variables are in docs/contributing/benchmarks.md.
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { fsyncMs } from '../harness/fsync.mjs';
import { percentiles, round } from '../harness/statistics.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { delayedPort } from './delayed-link.mjs';
import { highestRate } from './highest-rate.mjs';
import { Load } from './load.mjs';
import { isInNamespace, runAgainInNamespace } from './loopback-only.mjs';
import { MODELS, SHAPES } from './models.mjs';
import { DEFAULT_PRODUCTS, NANO_BPM, productNamed } from './products.mjs';
import { PROFILE } from './profile.mjs';
import { report, titleOf } from './report.mjs';
import { TRANSPORTS } from './transports.mjs';

const ROUNDS = Number(process.env.ROUNDS ?? 3);
/** Multiplies the instances of a warm-up and of a round, and the duration of its other phases. */
const SCALE = Number(process.env.SCALE ?? 1);
/** The instances that run before a saturated round without being measured, as a share of the round. */
const LEAD_IN_SHARE = 0.4;
const STEADY_INTERVAL_MS = 100;
const STEADY_INSTANCES = Math.ceil(80 * SCALE);
const PACED_SECONDS = sizeOf('PACED_SECONDS', 300);
const IDLE_PHASE_MS = 6_000 * SCALE;
const IN_FLIGHT = Number(process.env.IN_FLIGHT ?? 256);
/** The speed of a shared machine changes from one turn to the next. Products that run at once share each change, and the cores. */
const AT_ONCE = process.env.AT_ONCE === 'true';
/** An idle cluster still uses the cores and the disk, so for latencies each product runs alone, from its start to its stop. */
const ALONE = process.env.ALONE === 'true';
const STARTS = Number(process.env.STARTS ?? 5);
/** V8 gives back what a start has needed when nothing has happened for some seconds. */
const IDLE_SECONDS = Number(process.env.IDLE_SECONDS ?? 20);
/** The partitions of a new cluster whose memory is measured; 0 leaves that out. */
const NEW_CLUSTER_PARTITIONS = Number(process.env.NEW_CLUSTER_PARTITIONS ?? 0);

/** Further environment variables of the servers as a JSON object, for example to switch an exporter on. */
const SERVER_VARIABLES = JSON.parse(process.env.SERVER_VARIABLES ?? '{}');

function chosen(variable, names, defaults = names) {
  const some = process.env[variable]?.split(',').filter(Boolean) ?? defaults;
  const unknown = some.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new Error(`${variable} has "${unknown}", but there are only ${names.join(', ')}.`);
  return some;
}

/**
 * A cluster takes long to start and to warm up, so by default it runs over the last transport only. `five-tasks` is there for the
 * comparison with Nano BPM, and runs in other scenarios only if MODELS names it.
 */
function chosenScenarios() {
  const transports = chosen('TRANSPORTS', Object.keys(TRANSPORTS), ['rest', 'grpc']);
  const models = chosen(
    'MODELS',
    Object.keys(MODELS),
    Object.keys(MODELS).filter((id) => !(id in SHAPES)),
  );
  const alone = transports.flatMap((transport) => models.map((model) => ({ transport, model, brokers: 1 })));
  const clusters = chosen('CLUSTER_TRANSPORTS', Object.keys(TRANSPORTS), transports.slice(-1)).flatMap(
    (transport) => models.map((model) => ({ transport, model, brokers: 3 })),
  );
  const sizes = chosen('BROKERS', ['1', '3']).map(Number);
  const isWanted = ({ transport, model, brokers }) =>
    model !== 'five-tasks' || 'MODELS' in process.env || (transport === 'rest' && brokers === 1);
  return [...alone, ...clusters].filter(isWanted).filter(({ brokers }) => sizes.includes(brokers));
}

function medianOf(samples, figure) {
  return samples.map((sample) => sample[figure]).toSorted((a, b) => a - b)[Math.floor(samples.length / 2)];
}

/** A product in one scenario. After a failure it sits out, and its result says why. */
class Contender {
  samples = [];

  constructor(name, product, scenario) {
    Object.assign(this, { name, product, scenario });
  }

  async attempt(step) {
    if (this.failure !== undefined) return;
    try {
      await step(this);
    } catch (error) {
      this.failure = error.message.replaceAll(/[\s|]+/g, ' ').slice(0, 300);
      await this.stop();
    }
  }

  /** Starts a fresh server and runs its first instance. */
  async start() {
    const { brokers, partitions, transport, model } = this.scenario;
    this.server = await this.product.start(brokers, SERVER_VARIABLES, partitions);
    await this.server.whenListening();
    const restPort = await delayedPort(this.server.restPort, PROFILE.roundTripMs);
    const grpcPort = await delayedPort(this.server.grpcPort, PROFILE.roundTripMs);
    this.load = new Load(
      { restPort, grpcPort, headers: this.product.headers, Client: await this.product.client?.() },
      transport,
      model,
    );
    await this.load.first();
  }

  async stop() {
    const { load, server } = this;
    this.load = this.server = undefined;
    await load?.close();
    await server?.stop();
  }
}

/**
 * Gives each product's summary by its name. `run` gets a function that takes one step with each product in turn. The order is
 * reversed after each step, so that no product always goes first.
 */
async function compare(products, scenario, run, summaryOf) {
  const contenders = products
    .filter(([, product]) => product.offers(scenario))
    .map(([name, product]) => new Contender(name, product, scenario));
  const order = [...contenders];
  try {
    await run(async (step) => {
      if (AT_ONCE && run !== runStarts) await Promise.all(order.map((contender) => contender.attempt(step)));
      else for (const contender of order) await contender.attempt(step);
      order.reverse();
    });
  } finally {
    for (const contender of contenders) await contender.stop();
  }
  return Object.fromEntries(
    contenders.map(({ name, failure, samples }) => [
      name,
      failure === undefined ? summaryOf(samples) : { failure },
    ]),
  );
}

async function runStarts(inTurn) {
  for (let i = 0; i < STARTS; i += 1) {
    await inTurn(async (contender) => {
      await contender.stop();
      await contender.start();
      const { server, samples } = contender;
      samples.push({ wallMs: performance.now() - server.startedAt, cpuMs: server.cpuMs });
      await server.whenQuiet();
    });
  }
  await sleep(IDLE_SECONDS * 1_000);
  await inTurn(({ server, samples }) => (samples.at(-1).idleMb = server.rssMb));
}

const summaryOfStarts = (samples) => ({
  wallMs: Math.round(medianOf(samples, 'wallMs')),
  cpuMs: Math.round(medianOf(samples, 'cpuMs')),
  idleMb: Math.round(samples.at(-1).idleMb),
});

async function runNewCluster(inTurn) {
  await inTurn((contender) => contender.start());
  await sleep(IDLE_SECONDS * 1_000);
  await inTurn(({ server, samples }) => samples.push({ idleMb: Math.round(server.rssMb) }));
}

/** Each phase runs with all products in turn, so that they meet the machine in the same state. */
async function runRounds(inTurn) {
  await inTurn(async (contender) => {
    await contender.start();
    const { server, load, scenario } = contender;
    // The first scrape and the first query make V8 discard compiled code, so they come in the middle.
    for (let half = 0; half < 2; half += 1) {
      await load.saturate(Math.ceil((MODELS[scenario.model].warmUpInstances * SCALE) / 2), IN_FLIGHT);
      await server.whenSettled();
    }
  });
  for (const [phase, measurePhase] of PHASES) {
    if (phase === 'steady') await inTurn(warmUpCommits);
    for (let i = 0; i < (['sustained', 'paced'].includes(phase) ? 1 : ROUNDS); i += 1)
      await inTurn(async (contender) =>
        contender.samples.push({ phase, ...(await measurePhase(contender)) }),
      );
  }
}

/** A saturated server commits rarely, so V8 has not yet compiled the code that runs once for each commit. */
async function warmUpCommits({ server, load, scenario }) {
  await load.saturate(Math.ceil(MODELS[scenario.model].singleInstances * SCALE), 1);
  await server.whenSettled();
}

/** The growth of the server's counters during `work`, divided by `units`. */
async function usageDuring(server, units, work) {
  const before = server.usage;
  await work();
  return server.usageSince(before, units);
}

async function saturated({ server, load, scenario }) {
  const count = Math.ceil(MODELS[scenario.model].roundInstances * SCALE);
  // V8 shrinks the heap of a server that was idle during the other products' rounds, and discards compiled code.
  await load.saturate(Math.ceil(count * LEAD_IN_SHARE), IN_FLIGHT);
  await server.whenSettled();
  const before = { logKb: await server.logKb(), historyKb: server.historyKb(), retries: load.retries };
  const figures = {};
  const usage = await usageDuring(server, count, async () => {
    const startedAt = performance.now();
    await load.saturate(count, IN_FLIGHT);
    figures.instancesPerSecond = (count * 1_000) / (performance.now() - startedAt);
    figures.rssMb = server.rssMb;
    await server.whenSettled();
  });
  const logKb = ((await server.logKb()) - before.logKb) / count;
  const historyKb = (server.historyKb() - before.historyKb) / count;
  return { ...figures, ...usage, logKb, historyKb, retries: load.retries - before.retries };
}

/** The lead-in is as long as history is put off, so the measured time has as much earlier work as it leaves for later. */
async function steady({ server, load, scenario }) {
  await load.steady(scenario.brokers === 1 ? 10 : 50, STEADY_INTERVAL_MS);
  let latencies;
  const usage = await usageDuring(server, STEADY_INSTANCES, async () => {
    latencies = await load.steady(STEADY_INSTANCES, STEADY_INTERVAL_MS);
  });
  await server.whenSettled();
  return { ...usage, p50Ms: percentiles(latencies).p50 };
}

const idle = ({ server }) => server.idleUsage(IDLE_PHASE_MS / 1_000);

async function sustained(contender) {
  await warmUpCommits(contender);
  return highestRate(contender, Number(process.env.RATE ?? (await saturated(contender)).instancesPerSecond));
}

/** Unlike `steady`, it starts instances on schedule while the server stalls, so that a stall shows in the percentiles. */
async function paced(contender) {
  await warmUpCommits(contender);
  const { server, load } = contender;
  const instancesPerSecond = sizeOf('RATE', 14);
  const count = Math.ceil(instancesPerSecond * PACED_SECONDS);
  const latencies = [];
  const appendsBefore = await server.appends();
  const usage = await usageDuring(server, count, async () => {
    await load.atRate(
      count,
      instancesPerSecond,
      () => false,
      (ms) => latencies.push(ms),
    );
    await server.whenSettled();
  });
  const { p50, p99 } = percentiles(latencies);
  const maxMs = latencies.reduce((slowest, ms) => Math.max(slowest, ms));
  const appends = ((await server.appends()) - appendsBefore) / count;
  return { ...usage, appends, instancesPerSecond, p50Ms: p50, p99Ms: p99, maxMs };
}

const ALL_PHASES = { saturated, steady, sustained, paced, idle };
const PHASES = chosen('PHASES', Object.keys(ALL_PHASES), ['saturated', 'steady', 'idle']).map((phase) => [
  phase,
  ALL_PHASES[phase],
]);

/** The medians of each phase. The bytes that are written come in bursts, at checkpoints, so they are a mean. */
function summaryOfRounds(samples) {
  const summaryOf = (rounds) => {
    const figures = Object.keys(rounds[0]).filter((figure) => figure !== 'phase');
    return {
      ...Object.fromEntries(figures.map((figure) => [figure, round(medianOf(rounds, figure))])),
      writtenKb: round(rounds.reduce((total, { writtenKb }) => total + writtenKb, 0) / rounds.length),
      cpuMsByRound: rounds.map(({ cpuMs }) => round(cpuMs)),
    };
  };
  return Object.fromEntries(
    PHASES.map(([phase]) => [phase, summaryOf(samples.filter((sample) => sample.phase === phase))]),
  );
}

async function measure(products, scenarios) {
  const first = { transport: 'rest', model: 'one-task', brokers: 1 };
  const start = STARTS === 0 ? undefined : await compare(products, first, runStarts, summaryOfStarts);
  const fresh = { ...first, brokers: 3, partitions: NEW_CLUSTER_PARTITIONS };
  const newCluster =
    fresh.partitions === 0 ? undefined : await compare(products, fresh, runNewCluster, ([only]) => only);
  const measured = [];
  for (const scenario of scenarios) {
    console.error(`Measuring ${titleOf(scenario)}`);
    const results = {};
    for (const group of ALONE ? products.map((product) => [product]) : [products])
      Object.assign(results, await compare(group, scenario, runRounds, summaryOfRounds));
    measured.push({ ...scenario, results });
  }
  console.error(
    report(
      { start, newCluster, scenarios: measured },
      PHASES.map(([phase]) => phase),
    ),
  );
  print({
    fsyncMs: await fsyncMs(tmpdir()),
    scale: SCALE,
    rounds: ROUNDS,
    atOnce: AT_ONCE,
    alone: ALONE,
    profile: PROFILE,
    start,
    newCluster,
    scenarios: measured,
  });
}

if (process.platform === 'linux') {
  const scenarios = chosenScenarios();
  // Installing needs the network, so it comes before the namespace.
  const products = (process.env.PRODUCTS?.split(',') ?? DEFAULT_PRODUCTS)
    .map((name) => [name, productNamed(name)])
    .filter(([, product]) => product !== undefined);
  if (products.some(([name]) => name === NANO_BPM) && !isInNamespace())
    process.exitCode = runAgainInNamespace();
  else await measure(products, scenarios);
} else {
  console.log('The side-by-side benchmark reads the CPU time of processes from /proc, which only Linux has.');
}
