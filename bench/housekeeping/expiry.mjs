// The latency of RATE starts a second on three brokers, before and while they remove ORDERS expired orders.
import { setTimeout as sleep } from 'node:timers/promises';
import { DEFAULT_RETENTION_MS } from '../../packages/read-model/dist/limits.js';
import { modelToXml } from '../../packages/simulator/dist/model-language.js';
import { randomOrder } from '../harness/random-values.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { percentiles, round } from '../harness/statistics.mjs';
import { connect, insist, repeat } from '../harness/workload.mjs';
import { productNamed } from '../side-by-side/products.mjs';
import { LATEST_RELEASE } from '../side-by-side/released.mjs';

const PRODUCTS = process.env.PRODUCTS?.split(',') ?? ['grevy', LATEST_RELEASE];
const ORDERS = sizeOf('ORDERS', 30_000);
const RATE = sizeOf('RATE', 15);
const BEFORE_MS = sizeOf('BEFORE_SECONDS', 20) * 1_000;
const IN_FLIGHT = 128;
const SAMPLE_PERIOD_MS = 500;
const MODELS = {
  order: `process order
    start: startEvent
    price: scriptTask script="=amount * quantity" result=total
    tax: scriptTask script="=total * 0.2" result=vat
    end: endEvent
    f1: start -> price
    f2: price -> tax
    f3: tax -> end`,
  // These instances never end, so the ended ones are exactly the orders.
  leave: 'process leave\n start: startEvent\n approve: userTask native=true\n f1: start -> approve',
};

/** Starts instances whether or not the earlier ones were answered, and samples the brokers, until `isOver` accepts a sample. */
async function sampledUntil({ server, client }, isOver) {
  const [starts, samples] = [[], []];
  const start = async () => {
    const sentAt = performance.now();
    const hasFailed = await client
      .createProcessInstance({ bpmnProcessId: 'leave' })
      .then(() => false, Boolean);
    return { sentAt, ms: performance.now() - sentAt, hasFailed };
  };
  const timer = setInterval(() => starts.push(start()), 1_000 / RATE);
  do {
    samples.push({ at: performance.now(), cpuMs: server.cpuMs, orders: server.endedInstances() });
    await sleep(SAMPLE_PERIOD_MS);
  } while (!isOver(samples.at(-1), samples[0]));
  clearInterval(timer);
  return { starts: await Promise.all(starts), samples };
}

/** Summarizes the periods between two samples that `counts` accepts by the index of their first sample. */
function figuresOf({ starts, samples }, counts = () => true) {
  const periods = samples.slice(1).flatMap((last, at) => (counts(at) ? [[samples[at], last]] : []));
  const totalOf = (name) => periods.reduce((sum, [first, last]) => sum + last[name] - first[name], 0);
  const sent = starts.filter(({ sentAt }) =>
    periods.some(([first, last]) => sentAt >= first.at && sentAt < last.at),
  );
  return {
    seconds: round(totalOf('at') / 1_000),
    cores: round(totalOf('cpuMs') / totalOf('at')),
    starts: sent.length,
    failedStarts: sent.filter(({ hasFailed }) => hasFailed).length,
    startMs: percentiles(sent.map(({ ms }) => ms)),
  };
}

async function measure(run) {
  const { server, client } = run;
  const resources = Object.entries(MODELS).map(([id, text]) => ({
    name: `${id}.bpmn`,
    content: Buffer.from(modelToXml(text)),
  }));
  await client.deployResource({ resources });
  await repeat(ORDERS, IN_FLIGHT, () =>
    insist(() => client.createProcessInstance({ bpmnProcessId: 'order', variables: randomOrder() })),
  );
  await server.whenHistoryIsWritten();
  const forAWhile = () => sampledUntil(run, (sample, first) => sample.at - first.at >= BEFORE_MS);
  // The first phase warms up, and lets the brokers finish the work that follows the load.
  await forAWhile();
  const before = figuresOf(await forAWhile());

  const response = await fetch(`http://127.0.0.1:${server.managementPorts[0]}/actuator/clock/add`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ offsetMilli: DEFAULT_RETENTION_MS }),
  });
  if (!response.ok) throw new Error(`The clock cannot be moved: ${await response.text()}`);
  const removal = await sampledUntil(run, ({ orders }) => orders.every((count) => count === 0));
  // The partitions begin their cleanups at different times of a minute, so only the seconds around a change of the counts belong
  // to the removal.
  const counts = removal.samples.map(({ orders }) => orders.join());
  const during = figuresOf(removal, (at) => new Set(counts.slice(Math.max(0, at - 1), at + 3)).size > 1);
  return { before, during, ratio: round(during.startMs.p50 / before.startMs.p50) };
}

const results = {};
for (const name of PRODUCTS) {
  const server = await productNamed(name).start(3, { ZEEBE_CLOCK_CONTROLLED: 'true' });
  const client = connect({ address: `127.0.0.1:${server.grpcPort}` });
  results[name] = await measure({ server, client }).finally(() =>
    client.close().finally(() => server.stop()),
  );
}
print({ orders: ORDERS, ...results });
