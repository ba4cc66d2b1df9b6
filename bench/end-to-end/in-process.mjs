// The engine as a library: client, worker and one partition with fsync in this process, without back-pressure. The worker
// has its jobs pushed.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient, inProcess } from '@grevy/client';
import { startServer } from '../../packages/server/dist/index.js';
import { machine, print } from '../machine.mjs';
import { fsyncMs } from './fsync.mjs';
import { deploy, percentiles, round, runInstances, runSteadily } from './workload.mjs';

const INSTANCES = Number(process.env.INSTANCES ?? 20_000);
const directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));

async function measured(client, inFlight) {
  const before = process.cpuUsage();
  const { instancesPerSecond } = await runInstances(client, INSTANCES, inFlight, { stream: true });
  const { user, system } = process.cpuUsage(before);
  return {
    inFlight,
    instancesPerSecond: Math.round(instancesPerSecond),
    cpuMsPerInstance: round((user + system) / 1_000 / INSTANCES, 3),
  };
}

try {
  const server = await startServer({
    dataDirectory: join(directory, 'data'),
    broker: { partitions: { processing: { flowControl: 'none' } } },
  });
  const client = new GrevyClient({ transport: inProcess(server) });
  await deploy(client);
  await runInstances(client, INSTANCES, 100, { stream: true });
  const throughput = [await measured(client, 100), await measured(client, 1_000)];
  const latencies = await runSteadily(client, 150, 100, { stream: true });
  await client.close();
  await server.stop();
  print({
    benchmark: 'in process, one partition, fsync',
    machine: machine(),
    instances: INSTANCES,
    fsyncMs: await fsyncMs(directory),
    fsyncMsAt10PerSecond: await fsyncMs(directory, 100),
    throughput,
    createToCompletedMsAt10PerSecond: percentiles(latencies),
  });
} finally {
  rmSync(directory, { recursive: true, force: true });
}
