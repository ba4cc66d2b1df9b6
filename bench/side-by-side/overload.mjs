// More starts than a server can take: how many instances still finish, beside the saturated rate, what a quiet process loses,
// and how long a cancellation takes. Before that, each server gets ordinary load, of which it must reject nothing.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { GrevyClient } from '@grevy/client';
import { modelToXml } from '../../packages/simulator/dist/model-language.js';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { Load } from './load.mjs';
import { besideQuietProcess, ordinaryLoad } from './ordinary-load.mjs';
import { productNamed } from './products.mjs';
import { delaySyncs, PROFILE } from './profile.mjs';

const listOf = (name, defaults) => (process.env[name] ?? defaults).split(',');
const MODEL = process.env.MODEL ?? 'realistic';
const PHASE_MS = sizeOf('PHASE_SECONDS', 40) * 1_000;
const IN_FLIGHT = 256;
const MAX_JOBS_ACTIVE = 64;
const WAITS = modelToXml(
  'process waits\n start: startEvent\n wait: serviceTask type=nobody\n f1: start -> wait',
);

const rounded = (value) => Number(value.toPrecision(3));

async function measured({ server, load }, work) {
  const [finishedBefore, cpuMsBefore, startedAt] = [load.finished, server.cpuMs, performance.now()];
  await work();
  const finished = load.finished - finishedBefore;
  return {
    perSecond: rounded((finished * 1_000) / (performance.now() - startedAt)),
    cpuMs: rounded((server.cpuMs - cpuMsBefore) / finished),
  };
}

/** Each round sizes the next, and the first ones warm the server up. */
async function saturated(run) {
  let figures = { perSecond: 50 };
  for (const share of [1 / 3, 1 / 3, 1 / 2]) {
    const count = Math.ceil((figures.perSecond * PHASE_MS * share) / 1_000);
    figures = await measured(run, () => run.load.saturate(count, IN_FLIGHT));
  }
  return figures;
}

/** Returns the outcomes of the starts so far. */
async function setRate({ flood }, perSecond) {
  flood.postMessage(perSecond);
  return (await once(flood, 'message'))[0];
}

async function overloaded(run, perSecond, processInstanceKey) {
  await setRate(run, perSecond);
  await sleep(PHASE_MS / 2);
  const askedAt = performance.now();
  const [cancellationMs, figures] = await Promise.all([
    run.client.cancelProcessInstance({ processInstanceKey }).then(() => rounded(performance.now() - askedAt)),
    measured(run, () => sleep(PHASE_MS)),
  ]);
  return { ...figures, cancellationMs };
}

async function scenario(brokers, syncMs, workers) {
  const product = productNamed(process.env.PRODUCT ?? 'grevy', {
    ...PROFILE,
    syncMs: syncMs === '0' ? 0 : syncMs,
  });
  // The server sees a fast disk first, as it does before a volume's burst credits are used up.
  delaySyncs(0);
  const server = await product.start(brokers);
  const { grpcPort } = server;
  await server.whenListening();
  const worker = { stream: workers === 'streaming', maxJobsActive: MAX_JOBS_ACTIVE };
  const load = new Load({ grpcPort, worker, Client: await product.client() }, 'grpc', MODEL);
  const address = `127.0.0.1:${grpcPort}`;
  const client = new GrevyClient({ address, retry: false });
  const flood = new Worker(new URL('start-flood.mjs', import.meta.url), {
    workerData: { address, model: MODEL },
  });
  const run = { server, load, client, flood };
  try {
    await load.first();
    await load.api.deploy({ 'waits.bpmn': WAITS });
    const toCancel = new Map();
    for (const factor of listOf('FACTORS', '3,10'))
      toCancel.set(factor, await load.api.create('waits', '{}'));
    delaySyncs(syncMs);
    const ordinary = await ordinaryLoad(client);
    const result = { brokers, syncMs, workers, ...ordinary, saturated: await saturated(run) };
    const capacity = result.saturated.perSecond;
    for (const [factor, { processInstanceKey }] of toCancel) {
      const figures = await besideQuietProcess(client, () =>
        overloaded(run, capacity * Number(factor), processInstanceKey),
      );
      result[`${factor} times`] = { ...figures, shareOfSaturated: rounded(figures.perSecond / capacity) };
    }
    return { ...result, starts: await setRate(run, 0) };
  } finally {
    await Promise.all([load.close(), client.close(), flood.terminate()]).finally(() => server.stop());
  }
}

const scenarios = [];
for (const brokers of listOf('BROKERS', '1,3').map(Number))
  for (const syncMs of listOf('SYNC_MS', '0,3,2-20'))
    for (const workers of listOf('WORKERS', 'polling,streaming'))
      scenarios.push(await scenario(brokers, syncMs, workers));
print({ model: MODEL, scenarios });
