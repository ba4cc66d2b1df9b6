// Products as installed, in alternating rounds: throughput, CPU time, latency, start and memory.
// The method and the variables are in docs/reference/performance.md.
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { fsyncMs } from '../end-to-end/fsync.mjs';
import { percentiles, round } from '../end-to-end/workload.mjs';
import { machine, print } from '../machine.mjs';
import { Load } from './load.mjs';
import { isInNamespace, runAgainInNamespace } from './loopback-only.mjs';
import { MODELS } from './models.mjs';
import { NANO_BPM, PRODUCTS } from './products.mjs';
import { report, titleOf } from './report.mjs';
import { TRANSPORTS } from './transports.mjs';

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const WORK_SECONDS = Number(process.env.WORK_SECONDS ?? 2);
const WARM_UP_SECONDS = Number(process.env.WARM_UP_SECONDS ?? 3 * WORK_SECONDS);
const STEADY = Number(process.env.STEADY ?? 15);
const IN_FLIGHT = Number(process.env.IN_FLIGHT ?? 256);
const STARTS = Number(process.env.STARTS ?? 5);
/** V8 gives back what a start has needed when nothing has happened for some seconds. */
const IDLE_SECONDS = Number(process.env.IDLE_SECONDS ?? 20);

function chosen(variable, names) {
  const some = process.env[variable]?.split(',') ?? names;
  const unknown = some.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new Error(`${variable} has "${unknown}", but there are only ${names.join(', ')}.`);
  return some;
}

/** A cluster takes long to start and to warm up, so it gets one scenario: the first model over the last transport. */
function chosenScenarios() {
  const transports = chosen('TRANSPORTS', Object.keys(TRANSPORTS));
  const models = chosen('MODELS', Object.keys(MODELS));
  const alone = transports.flatMap((transport) => models.map((model) => ({ transport, model, brokers: 1 })));
  const cluster = { transport: transports.at(-1), model: models[0], brokers: 3 };
  const sizes = chosen('BROKERS', ['1', '3']).map(Number);
  return [...alone, cluster].filter(({ brokers }) => sizes.includes(brokers));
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
    const { brokers, transport, model } = this.scenario;
    this.server = await this.product.start(brokers);
    await this.server.whenListening();
    this.load = new Load(this.server, transport, model);
    await this.load.first();
  }

  async stop() {
    const { load, server } = this;
    this.load = this.server = undefined;
    await load?.close();
    await server?.stop();
  }
}

/** Gives each product's summary by its name. `run` gets a function that takes one step with each product in turn. */
async function compare(products, scenario, run, summaryOf) {
  const contenders = products
    .filter(([, product]) => product.offers(scenario))
    .map(([name, product]) => new Contender(name, product, scenario));
  try {
    await run(async (step) => {
      for (const contender of contenders) await contender.attempt(step);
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

async function runRounds(inTurn) {
  await inTurn(async (contender) => {
    await contender.start();
    await contender.load.saturate(WARM_UP_SECONDS, IN_FLIGHT);
    await contender.server.whenQuiet();
  });
  for (let i = 0; i < ROUNDS; i += 1)
    await inTurn(async (contender) => contender.samples.push(await oneRound(contender)));
}

async function oneRound({ server, load }) {
  const before = { cpuMs: server.cpuMs, retries: load.retries };
  const { count, seconds } = await load.saturate(WORK_SECONDS, IN_FLIGHT);
  const loadedMb = server.rssMb;
  await server.whenQuiet();
  const serverCpuMs = (server.cpuMs - before.cpuMs) / count;
  const retries = load.retries - before.retries;
  const latencies = await load.steady(STEADY, 100);
  return { instancesPerSecond: count / seconds, serverCpuMs, loadedMb, retries, latencies };
}

const summaryOfRounds = (samples) => ({
  instancesPerSecond: Math.round(medianOf(samples, 'instancesPerSecond')),
  serverCpuMs: round(medianOf(samples, 'serverCpuMs'), 3),
  serverCpuMsByRound: samples.map(({ serverCpuMs }) => round(serverCpuMs, 3)),
  p50Ms: percentiles(samples.flatMap(({ latencies }) => latencies)).p50,
  loadedMb: Math.round(medianOf(samples, 'loadedMb')),
  retries: medianOf(samples, 'retries'),
});

async function measure(products, scenarios) {
  const first = { transport: 'rest', model: 'one-task', brokers: 1 };
  const start = STARTS === 0 ? {} : await compare(products, first, runStarts, summaryOfStarts);
  const measured = [];
  for (const scenario of scenarios) {
    console.error(`Measuring ${titleOf(scenario)}`);
    measured.push({ ...scenario, results: await compare(products, scenario, runRounds, summaryOfRounds) });
  }
  console.error(report({ start, scenarios: measured }));
  print({
    benchmark: 'side by side',
    machine: machine(),
    fsyncMs: await fsyncMs(tmpdir()),
    workSeconds: WORK_SECONDS,
    rounds: ROUNDS,
    start,
    scenarios: measured,
  });
}

if (process.platform === 'linux') {
  const scenarios = chosenScenarios();
  // Installing needs the network, so it comes before the namespace.
  const products = chosen('PRODUCTS', Object.keys(PRODUCTS))
    .map((name) => [name, PRODUCTS[name]()])
    .filter(([, product]) => product !== undefined);
  if (products.some(([name]) => name === NANO_BPM) && !isInNamespace())
    process.exitCode = runAgainInNamespace();
  else await measure(products, scenarios);
} else {
  console.log('The side-by-side benchmark reads the CPU time of processes from /proc, which only Linux has.');
}
