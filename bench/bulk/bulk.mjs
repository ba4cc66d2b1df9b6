// Orders with random values, started as fast as a server takes them, beside another team's user tasks. ONLY selects among the cases
// at the end. INSTANCES and CLUSTER_INSTANCES size the loads, RETENTION_SECONDS the phase with retention, and PHASE_SECONDS its
// warm-up and the phases with loops and with jobs.
import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { GrevyClient } from '@grevy/client';
import { DEFAULT_RETENTION_MS } from '../../packages/read-model/dist/limits.js';
import { modelToXml } from '../../packages/simulator/dist/model-language.js';
import { randomFields, randomOrder } from '../harness/random-values.mjs';
import { print } from '../harness/result.mjs';
import { selected, sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';
import { insist, repeat } from '../harness/workload.mjs';
import { productNamed } from '../side-by-side/products.mjs';
import { LATEST_RELEASE } from '../side-by-side/released.mjs';
import { besideNeighbour, NEIGHBOUR_MODEL } from './neighbour.mjs';

const PHASE_MS = sizeOf('PHASE_SECONDS', 60) * 1_000;
const RETENTION_MS = sizeOf('RETENTION_SECONDS', 600) * 1_000;
const VALUE_SEARCHES = 20;
const IN_FLIGHT = 128;
const LOOP_CALLERS = 16;
const JOBS_IN_FLIGHT = 32;
const VARIABLES_OF_JOB = 70;
const MODELS = {
  leave: NEIGHBOUR_MODEL,
  order: 'process order\n start: startEvent\n end: endEvent\n f1: start -> end',
  loop: `process loop
    start: startEvent
    add: scriptTask script="=loopCounter * 2" result=twice loop.inputCollection="=for i in 1..2000 return i"
    f1: start -> add`,
  enrich: `process enrich
    start: startEvent
    check: serviceTask type=enrich
    rate: serviceTask type=enrich
    f1: start -> check
    f2: check -> rate`,
};

async function manage({ managementPorts: [port] }, path, body = {}) {
  const response = await fetch(`http://127.0.0.1:${port}/actuator/${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${path} has failed: ${text}`);
}

async function startOrder(run, variables = randomOrder()) {
  const { client, startTimes } = run;
  await insist(() => client.createProcessInstance({ bpmnProcessId: 'order', variables }));
  startTimes.push(run.pinnedMs ?? Date.now());
}

function repeatFor(durationMs, inFlight, call) {
  const untilMs = performance.now() + durationMs;
  return repeat(inFlight, inFlight, async () => {
    while (performance.now() < untilMs) await call();
  });
}

async function measured({ server, startTimes }, work) {
  const [before, usage, startedAt] = [startTimes.length, server.usage, performance.now()];
  await work();
  const count = startTimes.length - before;
  const { cpuMs, writtenKb } = server.usageSince(usage, count);
  const figures = {
    instances: startTimes.length,
    perSecond: round((count * 1_000) / (performance.now() - startedAt), 0),
    cpuMs: round(cpuMs),
    writtenKb: round(writtenKb, 0),
    rssMb: round(server.rssMb, 0),
  };
  console.error(JSON.stringify(figures));
  return figures;
}

/** The rate at which the history catches up after a pause, while nothing else runs. */
async function historyAlone(run, count) {
  await manage(run.server, 'exporting/pause');
  await repeat(count, IN_FLIGHT, () => startOrder(run));
  const resumedAt = performance.now();
  await manage(run.server, 'exporting/resume');
  await run.server.whenHistoryIsWritten();
  return round((count * 1_000) / (performance.now() - resumedAt), 0);
}

async function bulk(run, count) {
  const { tenths, neighbour } = await besideNeighbour(run, async () => {
    const tenths = [];
    while (tenths.length < 10)
      tenths.push(await measured(run, () => repeat(count / 10, IN_FLIGHT, () => startOrder(run))));
    return { tenths };
  });
  const endedAt = performance.now();
  await run.server.whenHistoryIsWritten();
  const catchUpSeconds = round((performance.now() - endedAt) / 1_000, 0);
  const historyAlonePerSecond = await historyAlone(run, Math.ceil(count / 30));
  const stored = run.server.endedInstances();
  if (stored.some((each) => each !== run.startTimes.length))
    throw new Error(`${run.startTimes.length} orders were acknowledged, but the brokers have ${stored}.`);
  const shareOfHistoryAlone = round(tenths.at(-1).perSecond / historyAlonePerSecond);
  const lastTenthAgainstFirst = round(tenths.at(-1).cpuMs / tenths[0].cpuMs);
  return {
    tenths,
    lastTenthAgainstFirst,
    catchUpSeconds,
    historyAlonePerSecond,
    shareOfHistoryAlone,
    stored,
    neighbour,
  };
}

/** The server's CPU time for a search by a value on its own, which may be in any variable. */
async function valueSearchCpuMs(run) {
  const { server } = run;
  const orders = Array.from({ length: VALUE_SEARCHES }, randomOrder);
  for (const variables of orders) await startOrder(run, variables);
  // The scrub of a large history may keep the server from ever becoming quiet.
  await server.whenHistoryIsWritten();
  const before = server.cpuMs;
  for (const order of orders) {
    const response = await fetch(`http://127.0.0.1:${server.restPort}/v2/grevy/process-instances/search`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ filter: { values: [{ value: JSON.parse(order).orderId }] } }),
    });
    const result = await response.json();
    if (result.items?.length !== 1)
      throw new Error(`Expected one order, but found ${JSON.stringify(result)}`);
  }
  return round((server.cpuMs - before) / VALUE_SEARCHES);
}

/**
 * The clock moves so that one old order expires for each new one. The cleanup runs once a minute, so up to a minute's orders wait
 * for it at either end of the phase. Only the smaller of the two counts is a rate that can last.
 */
async function withRetention(run) {
  const { server, startTimes } = run;
  const kept = startTimes.length;
  const expire = async () => {
    const epochMilli = startTimes[startTimes.length - kept] + DEFAULT_RETENTION_MS;
    await manage(server, 'clock/pin', { epochMilli });
    // A long phase also expires its own orders, whose times follow the pinned clock.
    run.pinnedMs = epochMilli;
    await sleep(1_000);
  };
  const load = (durationMs) =>
    Promise.all([repeatFor(durationMs, 1, expire), repeatFor(durationMs, IN_FLIGHT, () => startOrder(run))]);
  await load(PHASE_MS);
  const counts = async () => {
    await server.whenHistoryIsWritten();
    return [startTimes.length, startTimes.length - server.endedInstances()[0]];
  };
  const before = await counts();
  const startedAt = performance.now();
  const figures = await besideNeighbour(run, () => measured(run, () => load(RETENTION_MS)));
  const [added, removed] = (await counts()).map((count, index) => count - before[index]);
  const lastingPerSecond = round((Math.min(added, removed) * 1_000) / (performance.now() - startedAt), 0);
  return { ...figures, added, removed, lastingPerSecond };
}

async function lasting(run) {
  return {
    ...(await bulk(run, sizeOf('INSTANCES', 1_000_000))),
    valueSearchCpuMs: await valueSearchCpuMs(run),
    withRetention: await withRetention(run),
  };
}

async function loops({ client }) {
  const counts = { accepted: 0, failed: 0 };
  await repeatFor(PHASE_MS, LOOP_CALLERS, () =>
    client.createProcessInstance({ bpmnProcessId: 'loop' }).then(
      () => (counts.accepted += 1),
      () => sleep(10, (counts.failed += 1)),
    ),
  );
  return counts;
}

/** Small starts whose two jobs return wide results, so that the workers write most of the history. */
async function jobs({ client, server }) {
  const counts = { accepted: 0, completedJobs: 0 };
  const handler = async () => {
    counts.completedJobs += 1;
    return randomFields(VARIABLES_OF_JOB);
  };
  client.openWorker({
    type: 'enrich',
    maxJobsActive: JOBS_IN_FLIGHT,
    fetchVariables: ['none'],
    autoComplete: true,
    handler,
  });
  await repeatFor(PHASE_MS, JOBS_IN_FLIGHT, async () => {
    await insist(() => client.createProcessInstance({ bpmnProcessId: 'enrich' }));
    counts.accepted += 1;
  });
  const endedAt = performance.now();
  while (counts.completedJobs < 2 * counts.accepted) await sleep(100);
  await server.whenHistoryIsWritten();
  return { ...counts, catchUpSeconds: round((performance.now() - endedAt) / 1_000, 0) };
}

function slowHistory() {
  const library = fileURLToPath(new URL('../../.cache/bench/slow-history.so', import.meta.url));
  const source = fileURLToPath(new URL('slow-history.c', import.meta.url));
  execFileSync('cc', ['-std=c23', '-shared', '-fPIC', '-o', library, source]);
  return { LD_PRELOAD: library };
}

async function onServer(brokers, variables, measure, product = process.env.PRODUCT ?? 'grevy') {
  const server = await productNamed(product).start(brokers, variables);
  const client = new GrevyClient({ address: `127.0.0.1:${server.grpcPort}`, retry: false });
  try {
    await server.whenListening();
    const resources = Object.entries(MODELS).map(([id, text]) => ({
      name: `${id}.bpmn`,
      content: Buffer.from(modelToXml(text)),
    }));
    await client.deployResource({ resources });
    return await measure({ server, client, startTimes: [] });
  } finally {
    await client.close().finally(() => server.stop());
  }
}

const CASES = {
  server: () => onServer(1, { ZEEBE_CLOCK_CONTROLLED: 'true' }, lasting),
  release: () => onServer(1, { ZEEBE_CLOCK_CONTROLLED: 'true' }, lasting, LATEST_RELEASE),
  cluster: () =>
    onServer(
      3,
      (nodeId) => (nodeId === 2 ? slowHistory() : {}),
      (run) => bulk(run, sizeOf('CLUSTER_INSTANCES', 300_000)),
    ),
  loops: () => onServer(1, {}, (run) => besideNeighbour(run, () => loops(run))),
  jobs: () => onServer(1, {}, (run) => besideNeighbour(run, () => jobs(run))),
};

const result = {};
for (const [name, measure] of selected(Object.entries(CASES))) result[name] = await measure();
if (result.server !== undefined && result.release !== undefined) {
  const [now, released] = [result.server.withRetention, result.release.withRetention];
  result.againstRelease = {
    lastingRate: round(now.lastingPerSecond / released.lastingPerSecond),
    cpuMs: round(now.cpuMs / released.cpuMs),
  };
}
print(result);
