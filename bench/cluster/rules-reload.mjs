// What a reload of the rules costs three brokers under load: the time until each follows a new mask, and the slowest start in the
// seconds around it, against as many seconds without one. No call may fail.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { percentiles } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { connect, deploy, runInstances } from '../harness/workload.mjs';
import { BenchCluster } from './processes.mjs';

const RELOADS = sizeOf('RELOADS', 5);
const WINDOW_SECONDS = sizeOf('WINDOW_SECONDS', 4);
const RATE = sizeOf('RATE', 50);

const file = join(temporaryDirectory(), 'rules.yaml');
const mask = (names) => writeFileSync(file, `grevy.rest.maskedVariables: [${names.join(', ')}]\n`);
const masks = ['iban'];
mask(masks);
const cluster = await BenchCluster.start({ size: 3, partitionsCount: 3, args: ['--config', file] });
await cluster.whenWhole();
const client = connect(cluster.brokers[0]);
await deploy(client);
await runInstances(client, 20 * RATE, 20);
client.openWorker({ type: 'work', autoComplete: true, handler: () => ({}) });

async function latenciesOfWindow() {
  const starts = [];
  while (starts.length < RATE * WINDOW_SECONDS) {
    const beganMs = performance.now();
    const start = client.createProcessInstance({ bpmnProcessId: 'work', version: -1 });
    starts.push(start.then(() => performance.now() - beganMs));
    await sleep(1_000 / RATE);
  }
  return Promise.all(starts);
}

async function reload(name) {
  masks.push(name);
  mask(masks);
  const beganMs = performance.now();
  for (const { pids } of cluster.brokers) process.kill(pids[0], 'SIGHUP');
  while (!cluster.brokers.every(({ log }) => log.includes(name))) await sleep(5);
  return performance.now() - beganMs;
}

const [without, during, untilFollowed] = [[], [], []];
for (let number = 0; number < RELOADS; number += 1) {
  without.push(...(await latenciesOfWindow()));
  const [latencies, ms] = await Promise.all([latenciesOfWindow(), reload(`secret${number}`)]);
  during.push(...latencies);
  untilFollowed.push(ms);
}
await client.close();
await cluster.stop();
const summaryOf = (values) => ({ ...percentiles(values), max: Math.round(Math.max(...values)) });
print({
  startsPerSecond: RATE,
  untilFollowedMs: summaryOf(untilFollowed),
  startMs: { without: summaryOf(without), duringReload: summaryOf(during) },
});
