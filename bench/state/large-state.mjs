// Start time and memory of `grevy start` must not grow with what waits. Linux only.
//
//   large-state.mjs start [directory]   starts a server with WAITING instances and an empty one in turn. The engine alone
//                                       creates the instances, so the read model does not have them. A directory that is
//                                       named is filled once, and kept.
//   large-state.mjs variables           creates INSTANCES instances with 100 kB each through a server, and works them off.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Checkpointing } from '../../packages/broker/dist/partition/checkpointing.js';
import { newPartitionEngine } from '../../packages/broker/dist/partition/partition-engine.js';
import { loadCheckpoint } from '../../packages/broker/dist/partition/recovery.js';
import { SYSTEM_RUNTIME } from '../../packages/runtime/dist/index.js';
import { CheckpointStore } from '../../packages/store/dist/index.js';
import { connect, deploy, HALF_A_KILOBYTE, insist } from '../end-to-end/workload.mjs';
import { BenchPartition } from '../engine/bench-partition.mjs';
import { freePort } from '../free-port.mjs';
import { processorTime } from '../growth/processor-time.mjs';
import { machine, print } from '../machine.mjs';
import { whenListening } from '../side-by-side/grevy.mjs';

const WAITING = Number(process.env.WAITING ?? 100_000);
const INSTANCES = Number(process.env.INSTANCES ?? 5_000);
const STARTS = Number(process.env.STARTS ?? 3);
const IN_FLIGHT = 16;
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
  const stop = () => child.kill() && once(child, 'exit');
  return { child, address: `127.0.0.1:${port}`, stop };
}

/** Mapped files count as resident, although the system takes their pages back whenever it needs them. */
function memoryOf({ child }) {
  const status = readFileSync(`/proc/${child.pid}/status`, 'utf8');
  const megabytes = (name) => Math.round(Number(new RegExp(`${name}:\\s+(\\d+)`).exec(status)[1]) / 1024);
  return { peakMb: megabytes('VmHWM'), ownMb: megabytes('RssAnon'), mappedMb: megabytes('RssFile') };
}

async function deployInto(dataDirectory) {
  const server = await startServer(dataDirectory);
  const client = await connect(server);
  await deploy(client);
  await client.close();
  await server.stop();
}

/** Grows the checkpoint at the position that it has, so the log stays valid. */
async function addWaiting(dataDirectory) {
  const checkpoints = CheckpointStore.open(join(dataDirectory, 'partitions', '1', 'state'));
  const partition = new BenchPartition();
  partition.engine = newPartitionEngine({ checkpoints, environment: partition.engine.environment }).engine;
  const { tables } = partition.state;
  const at = loadCheckpoint(partition.state, checkpoints);
  const done = () => Promise.resolve();
  const events = { whenConfirmed: done, onCommitted: done };
  const checkpointing = new Checkpointing(partition.state, checkpoints, SYSTEM_RUNTIME, events);
  for (let created = 1; created <= WAITING; created += 1) {
    partition.create('wait', HALF_A_KILOBYTE);
    if (created === WAITING || tables.hotBytes > tables.budgetBytes) await checkpointing.take(at);
  }
  await checkpoints.close();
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
  await deployInto(empty);
  if (!existsSync(full)) {
    await deployInto(full);
    await addWaiting(full);
  }
  const rounds = [];
  while (rounds.length < STARTS)
    rounds.push({ empty: await measureStart(empty), full: await measureStart(full) });
  return { waiting: WAITING, rounds };
}

async function variables() {
  const server = await startServer(join(scratch, 'variables'));
  const client = await connect(server);
  await deploy(client);
  const idle = memoryOf(server);
  let created = 0;
  const lane = async () => {
    while (created++ < INSTANCES) {
      const text = JSON.stringify({ note: String(created).padEnd(100_000, 'x') });
      await insist(() =>
        client.createProcessInstance({ bpmnProcessId: 'work', version: -1, variables: text }),
      );
    }
  };
  await Promise.all(Array.from({ length: IN_FLIGHT }, lane));
  const waiting = memoryOf(server);
  let resolve;
  const allCompleted = new Promise((resolved) => (resolve = resolved));
  let completed = 0;
  const handler = async ({ key }) => {
    await insist(() => client.completeJob({ jobKey: key, variables: '{}' }));
    if (++completed === INSTANCES) resolve();
  };
  const worker = client.openWorker({ type: 'work', maxJobsActive: IN_FLIGHT, handler });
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
