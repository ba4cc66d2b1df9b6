// Start time and memory of `grevy start` must not grow with what waits. Linux only.
//
//   large-state.mjs start [directory]   creates WAITING instances through a server and kills it. Then it starts that server
//                                       and an empty one in turn. A directory that is named is filled once, and kept.
//   large-state.mjs variables           creates INSTANCES instances with 100 kB each through a server, and works them off.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connect, deploy, HALF_A_KILOBYTE, insist } from '../end-to-end/workload.mjs';
import { freePort } from '../free-port.mjs';
import { processorTime } from '../growth/processor-time.mjs';
import { machine, print } from '../machine.mjs';
import { whenListening } from '../side-by-side/grevy.mjs';

const WAITING = Number(process.env.WAITING ?? 100_000);
const INSTANCES = Number(process.env.INSTANCES ?? 5_000);
const STARTS = Number(process.env.STARTS ?? 3);
const SMALL_IN_FLIGHT = 256;
const LARGE_IN_FLIGHT = 16;
const MAIN = fileURLToPath(new URL('../../packages/grevy/dist/main.js', import.meta.url));

const [mode = 'start', keptDirectory] = process.argv.slice(2);
const scratch = mkdtempSync(join(tmpdir(), 'grevy-bench-'));

async function startServer(dataDirectory) {
  const [port, managementPort, restPort] = [await freePort(), await freePort(), await freePort()];
  const ports = ['--port', port, '--management-port', managementPort, '--rest-port', restPort];
  const args = [MAIN, 'start', '--data', dataDirectory, '--host', '127.0.0.1', ...ports];
  const child = spawn(process.execPath, args, { cwd: scratch, stdio: ['ignore', 'ignore', 'inherit'] });
  process.on('exit', () => child.kill());
  await whenListening(port);
  const stop = (signal) => child.kill(signal) && once(child, 'exit');
  return { child, address: `127.0.0.1:${port}`, stop };
}

/** Mapped files count as resident, although the system takes their pages back whenever it needs them. */
function memoryOf({ child }) {
  const status = readFileSync(`/proc/${child.pid}/status`, 'utf8');
  const megabytes = (name) => Math.round(Number(new RegExp(`${name}:\\s+(\\d+)`).exec(status)[1]) / 1024);
  return { peakMb: megabytes('VmHWM'), ownMb: megabytes('RssAnon'), mappedMb: megabytes('RssFile') };
}

/** Creates `count` instances, `inFlight` at a time. */
async function create(client, count, inFlight, bpmnProcessId, variablesOf) {
  let created = 0;
  const lane = async () => {
    while (created < count) {
      const variables = variablesOf((created += 1));
      await insist(() => client.createProcessInstance({ bpmnProcessId, version: -1, variables }));
    }
  };
  await Promise.all(Array.from({ length: inFlight }, lane));
}

/** Ends the server with `signal` when the last instance has been acknowledged. */
async function addWaiting(dataDirectory, count, signal) {
  const server = await startServer(dataDirectory);
  const client = await connect(server);
  await deploy(client);
  await create(client, count, SMALL_IN_FLIGHT, 'wait', () => HALF_A_KILOBYTE);
  const memory = memoryOf(server);
  await client.close();
  await server.stop(signal);
  return memory;
}

/** Until the first instance has been created. */
async function measureStart(dataDirectory) {
  const startedAt = performance.now();
  const server = await startServer(dataDirectory);
  const client = await connect(server);
  await client.createProcessInstance({ bpmnProcessId: 'work', version: -1, variables: '{}' });
  const wallMs = Math.round(performance.now() - startedAt);
  const figures = { wallMs, cpuMs: Math.round(processorTime(server.child.pid).process), ...memoryOf(server) };
  await client.close();
  await server.stop();
  return figures;
}

async function starts() {
  const [empty, full] = [join(scratch, 'empty'), keptDirectory ?? join(scratch, 'full')];
  await addWaiting(empty, 0, 'SIGTERM');
  const filled = existsSync(full) ? undefined : await addWaiting(full, WAITING, 'SIGKILL');
  const afterKill = filled && (await measureStart(full));
  const rounds = [];
  while (rounds.length < STARTS)
    rounds.push({ empty: await measureStart(empty), full: await measureStart(full) });
  return { waiting: WAITING, filled, afterKill, rounds };
}

async function variables() {
  const server = await startServer(join(scratch, 'variables'));
  const client = await connect(server);
  await deploy(client);
  const idle = memoryOf(server);
  const variablesOf = (number) => JSON.stringify({ note: String(number).padEnd(100_000, 'x') });
  await create(client, INSTANCES, LARGE_IN_FLIGHT, 'work', variablesOf);
  const waiting = memoryOf(server);
  let resolve;
  const allCompleted = new Promise((resolved) => (resolve = resolved));
  let completed = 0;
  const handler = async ({ key }) => {
    await insist(() => client.completeJob({ jobKey: key, variables: '{}' }));
    if (++completed === INSTANCES) resolve();
  };
  const worker = client.openWorker({ type: 'work', maxJobsActive: LARGE_IN_FLIGHT, handler });
  await allCompleted;
  const workedOff = memoryOf(server);
  await worker.close();
  await client.close();
  await server.stop();
  return { instances: INSTANCES, idle, waiting, workedOff };
}

try {
  const measure = { start: starts, variables }[mode];
  print({ benchmark: 'large state', machine: machine(), ...(await measure()) });
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
