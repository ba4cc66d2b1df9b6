// Start time and memory of `grevy start` must not grow with the waiting instances. A server creates WAITING of them and is killed.
// Then that server and an empty one start in turn, STARTS times.
import { halfAKilobyte } from '../harness/random-values.mjs';
import { print } from '../harness/result.mjs';
import { startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { connect, deploy, insist, repeat } from '../harness/workload.mjs';

const WAITING = sizeOf('WAITING', 100_000);
const STARTS = sizeOf('STARTS', 3);
const IN_FLIGHT = 256;
const newInstance = () => ({ bpmnProcessId: 'wait', variables: halfAKilobyte() });

/** Ends the server with `signal` when the last instance has been acknowledged. */
async function addWaiting(dataDirectory, count, signal) {
  const server = await startServer({ args: ['start', '--data', dataDirectory] });
  const client = connect(server);
  await deploy(client);
  await repeat(count, IN_FLIGHT, () => insist(() => client.createProcessInstance(newInstance())));
  const { memory } = server;
  await client.close();
  await server.stop(signal);
  return memory;
}

/** Until the first instance has been created. */
async function measureStart(dataDirectory) {
  const startedAt = performance.now();
  const server = await startServer({ args: ['start', '--data', dataDirectory] });
  const client = connect(server);
  await client.createProcessInstance(newInstance());
  const figures = {
    wallMs: Math.round(performance.now() - startedAt),
    cpuMs: server.cpuMs,
    ...server.memory,
  };
  await client.close();
  await server.stop();
  return figures;
}

const [empty, full] = [temporaryDirectory(), temporaryDirectory()];
await addWaiting(empty, 0, 'SIGTERM');
const filled = await addWaiting(full, WAITING, 'SIGKILL');
const afterKill = await measureStart(full);
const rounds = [];
while (rounds.length < STARTS)
  rounds.push({ empty: await measureStart(empty), full: await measureStart(full) });
print({ waiting: WAITING, filled, afterKill, rounds });
