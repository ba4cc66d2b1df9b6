// How soon a wait follows its step, and what open waits add to the CPU time of other work. Two servers do that work at the same
// time, one of them with the waits, so that other work on the machine slows both alike.
import { setTimeout as sleep } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { print } from '../harness/result.mjs';
import { NO_BACK_PRESSURE, startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { percentiles, round } from '../harness/statistics.mjs';
import { deploy, repeat, runInstances } from '../harness/workload.mjs';

const WAITS = sizeOf('WAITS', 5_000);
const STEPS = sizeOf('STEPS', 30);
const INSTANCES = sizeOf('INSTANCES', 20_000);

const servers = [await startServer({ env: NO_BACK_PRESSURE }), await startServer({ env: NO_BACK_PRESSURE })];
const clients = servers.map(
  ({ address, restAddress }) => new GrevyClient({ address, restAddress, requestTimeoutMs: 600_000 }),
);
const [waiter, other] = clients;
await Promise.all(clients.map(deploy));
const start = async (client) =>
  (await client.createProcessInstance({ bpmnProcessId: 'wait' })).processInstanceKey;

const delaysMs = [];
await repeat(STEPS, 1, async () => {
  const processInstanceKey = await start(waiter);
  const step = waiter.waitForNextStep({ processInstanceKey });
  await sleep(200);
  const beganMs = performance.now();
  await waiter.cancelProcessInstance({ processInstanceKey });
  if ((await step).status !== 'TERMINATED') throw new Error('A wait has missed its step.');
  delaysMs.push(performance.now() - beganMs);
});

const leaving = new AbortController();
const ended = [];
const noteEnd = (outcome) => ended.push(outcome);
await repeat(WAITS, 20, async () => {
  const [processInstanceKey] = await Promise.all([start(waiter), start(other)]);
  waiter
    .waitForNextStep({ processInstanceKey }, { signal: leaving.signal, retry: false })
    .then(noteEnd, noteEnd);
});

async function cpuMsOf(instances) {
  const before = servers.map(({ cpuMs }) => cpuMs);
  await Promise.all(clients.map((client) => runInstances(client, instances, 100)));
  await Promise.all(servers.map((server) => server.whenQuiet()));
  return servers.map(({ cpuMs }, index) => cpuMs - before[index]);
}

// The first run warms up.
await cpuMsOf(Math.ceil(INSTANCES / 4));
const [withWaits, without] = await cpuMsOf(INSTANCES);
if (ended.length > 0) throw new Error(`${ended.length} waits have ended early.`, { cause: ended[0] });
leaving.abort();
await Promise.all(clients.map((client) => client.close()));
await Promise.all(servers.map((server) => server.stop()));
print({
  commandToResponseMs: percentiles(delaysMs),
  waits: WAITS,
  instances: INSTANCES,
  cpuMs: { withWaits, without },
  addedCpuPercent: round(100 * (withWaits / without - 1), 1),
});
