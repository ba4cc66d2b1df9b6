// Clusters of three brokers at the rates of ordinary users, with ten tasks whose workers take 30 ms. All products run at the
// same time, so that they meet the machine in the same state. With IN_TURN=true they get their load in turn, which latencies need.
import { setTimeout as sleep } from 'node:timers/promises';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { percentiles, round } from '../harness/statistics.mjs';
import { Load } from '../side-by-side/load.mjs';
import { isInNamespace, runAgainInNamespace } from '../side-by-side/loopback-only.mjs';
import { TEN_TASKS } from '../side-by-side/models.mjs';
import { NANO_BPM, productNamed } from '../side-by-side/products.mjs';
import { LATEST_RELEASE } from '../side-by-side/released.mjs';

const NAMES = (process.env.PRODUCTS ?? `grevy,${LATEST_RELEASE}`).split(',');
/** Instances per second. With `+monitor`, a page follows the list of instances meanwhile. */
const RATES = (process.env.RATES ?? '1,3,7,3+monitor').split(',');
const SECONDS = sizeOf('SECONDS_PER_RATE', 45);
const WARM_UP_INSTANCES = sizeOf('WARM_UP_INSTANCES', 500);
const TRANSPORT = NAMES.includes(NANO_BPM) ? 'rest' : 'grpc-polls';

/** Searches after each notification, as the monitor does, until the signal aborts. */
async function followAsMonitor({ restPort }, signal) {
  const api = `http://127.0.0.1:${restPort}/v2`;
  const search = {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ sort: [{ field: 'startDate', order: 'DESC' }], page: { limit: 50 } }),
  };
  try {
    for await (const _ of (await fetch(`${api}/grevy/events`, { signal })).body) {
      const response = await fetch(`${api}/process-instances/search`, search);
      if (!response.ok) throw new Error(`The search has failed: ${await response.text()}`);
      await response.text();
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

async function measure({ server, load }, rate) {
  const perSecond = Number.parseFloat(rate);
  const count = Math.ceil(perSecond * SECONDS);
  const end = new AbortController();
  const page = rate.endsWith('+monitor') ? followAsMonitor(server, end.signal) : undefined;
  const latencies = [];
  const appendsBefore = await server.appends();
  const before = server.usage;
  await load.atRate(
    count,
    perSecond,
    () => false,
    (ms) => latencies.push(ms),
  );
  // Reading the metrics writes the histories, so the work that was put off counts too.
  const appends = round(((await server.appends()) - appendsBefore) / count);
  await sleep(300);
  const { cpuMs, writtenKb, writtenKbOfBrokers } = server.usageSince(before, count);
  end.abort();
  await page;
  const { p50, p99 } = percentiles(latencies);
  const written = { writtenKb: round(writtenKb), writtenKbOfBrokers: round(writtenKbOfBrokers) };
  return { cpuMs: round(cpuMs), ...written, appends, p50Ms: p50, p99Ms: p99 };
}

async function compare(products) {
  const clusters = [];
  const results = Object.fromEntries(RATES.map((rate) => [rate, {}]));
  try {
    for (const [name, product] of products) {
      const server = await product.start(3);
      const ports = {
        restPort: server.restPort,
        grpcPort: server.grpcPort,
        Client: await product.client?.(),
      };
      clusters.push({ name, server, load: new Load(ports, TRANSPORT, 'ten-tasks', TEN_TASKS) });
    }
    await Promise.all(
      clusters.map(async ({ server, load }) => {
        await load.first();
        await load.saturate(WARM_UP_INSTANCES, 16);
        await server.whenHistoryIsWritten();
      }),
    );
    const turns = process.env.IN_TURN === 'true' ? clusters.map((each) => [each]) : [clusters];
    for (const rate of RATES) {
      for (const turn of turns)
        await Promise.all(turn.map(async (each) => (results[rate][each.name] = await measure(each, rate))));
    }
  } finally {
    for (const { server, load } of clusters) await load.close().finally(() => server.stop());
  }
  return results;
}

// Installing needs the network, so it comes before the namespace.
const products = NAMES.map((name) => [name, productNamed(name)]).filter(([, product]) => product);
if (NAMES.includes(NANO_BPM) && !isInNamespace()) process.exitCode = runAgainInNamespace();
else print({ transport: TRANSPORT, seconds: SECONDS, perInstance: await compare(products) });
