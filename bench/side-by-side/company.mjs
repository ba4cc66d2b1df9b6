// A company on three brokers, beside the last release: many job types with one worker at each gateway, of which five types are busy.
import { setTimeout as sleep } from 'node:timers/promises';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';
import { LightHttp } from './light-http.mjs';
import { Load } from './load.mjs';
import { COMPANY_MODEL, ORDER_TASKS } from './models.mjs';
import { productNamed } from './products.mjs';
import { LATEST_RELEASE } from './released.mjs';
import { TRANSPORTS } from './transports.mjs';

const PRODUCTS = process.env.PRODUCTS?.split(',') ?? ['grevy', LATEST_RELEASE];
const PARTITIONS = sizeOf('PARTITIONS', 12);
const JOB_TYPES = sizeOf('JOB_TYPES', 100);
const RATE = sizeOf('RATE', 4);
/** A multiple of ten seconds covers whole long polls. */
const PHASE_SECONDS = sizeOf('PHASE_SECONDS', 20);
const BROKERS = 3;
const SCRAPES = 10;

/** Each worker has its own connection. They start one after the other, so that their polls do not end at the same moment. */
function workforce(stream) {
  return (server) => {
    const types = Array.from({ length: JOB_TYPES }, (_, index) => ORDER_TASKS[index] ?? `idle-${index}`);
    const workers = types.flatMap((type) =>
      server.gateways.map(({ grpcPort }) =>
        TRANSPORTS.grpc({ ...server, grpcPort, worker: { type, stream, maxJobsActive: 32 } }),
      ),
    );
    const application = TRANSPORTS.grpc(server);
    const workerOfJob = new WeakMap();
    return {
      ...application,
      async work(handle) {
        for (const worker of workers) {
          worker.work((job) => {
            workerOfJob.set(job, worker);
            return handle(job);
          });
          await sleep((PHASE_SECONDS * 500) / workers.length);
        }
      },
      complete: (job, variables) => workerOfJob.get(job).complete(job, variables),
      close: () => Promise.all([application, ...workers].map((each) => each.close())),
    };
  };
}

async function cpuMsDuring(server, work) {
  const before = server.cpuMs;
  await work();
  return server.cpuMs - before;
}

const idlePhase = () => sleep(PHASE_SECONDS * 1_000);
const idleCpuMsPerSecond = async (server) => round((await cpuMsDuring(server, idlePhase)) / PHASE_SECONDS);

async function firstSearchMs({ restPort, headers }) {
  const http = new LightHttp(restPort, headers);
  const startedAt = performance.now();
  await http.post('/v2/process-instances/search', '{}');
  http.close();
  return round(performance.now() - startedAt);
}

async function scrapeCpuMs(server) {
  const scrape = async () => {
    for (let count = 0; count < SCRAPES; count += 1) await server.logKb();
  };
  return round((await cpuMsDuring(server, scrape)) / SCRAPES);
}

async function withWorkers(server, stream, measure) {
  const load = new Load(server, workforce(stream), 'company', COMPANY_MODEL);
  try {
    await load.first();
    await idlePhase();
    return await measure(load);
  } finally {
    await load.close();
  }
}

async function atLowRate(server, load) {
  const count = RATE * PHASE_SECONDS;
  const latencies = [];
  const run = (onEnd) => load.atRate(count, RATE, () => false, onEnd);
  await run(() => undefined);
  const cpuMs = await cpuMsDuring(server, () => run((latencyMs) => latencies.push(latencyMs)));
  return { instanceCpuMs: round(cpuMs / count), instanceMedianMs: round(median(latencies)) };
}

async function figuresOf(product) {
  const server = await product.start(BROKERS, {}, PARTITIONS);
  Object.assign(server, { headers: product.headers, Client: await product.client() });
  try {
    await server.whenQuiet();
    return {
      firstSearchMs: await firstSearchMs(server),
      ...(await withWorkers(server, false, async (load) => ({
        idlePollingCpuMsPerSecond: await idleCpuMsPerSecond(server),
        ...(await atLowRate(server, load)),
      }))),
      idleStreamingCpuMsPerSecond: await withWorkers(server, true, () => idleCpuMsPerSecond(server)),
      rssMb: round(server.rssMb),
      scrapeCpuMs: await scrapeCpuMs(server),
    };
  } finally {
    await server.stop();
  }
}

const results = {};
for (const name of PRODUCTS) results[name] = await figuresOf(productNamed(name));
const [first, second = {}] = Object.values(results);
const ratios = Object.fromEntries(
  Object.entries(second).map(([name, value]) => [name, round(first[name] / value)]),
);
print({ partitions: PARTITIONS, workers: JOB_TYPES * BROKERS, instancesPerSecond: RATE, ...results, ratios });
