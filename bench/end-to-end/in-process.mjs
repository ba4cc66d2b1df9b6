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

/** Of one turn. */
const INSTANCES = Number(process.env.INSTANCES ?? 20_000);
const ROUNDS = Number(process.env.ROUNDS ?? 5);
/** Until then a good part of the processor time goes into compiling. */
const WARM_UP_INSTANCES = 3 * INSTANCES;
const directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));

/** Medians of the turns. */
async function measured(client, inFlight) {
  const rates = [];
  const cpuMicros = [];
  for (let turn = 0; turn < ROUNDS; turn += 1) {
    const before = process.cpuUsage();
    const { instancesPerSecond } = await runInstances(client, INSTANCES, inFlight, { stream: true });
    const { user, system } = process.cpuUsage(before);
    rates.push(Math.round(instancesPerSecond));
    cpuMicros.push((user + system) / INSTANCES);
  }
  return {
    inFlight,
    instancesPerSecond: percentiles(rates).p50,
    cpuMsPerInstance: round(percentiles(cpuMicros).p50 / 1_000, 3),
    ratesOfTurns: rates,
  };
}

try {
  const server = await startServer({
    dataDirectory: join(directory, 'data'),
    broker: { partitions: { processing: { flowControl: 'none' } } },
  });
  const client = new GrevyClient({ transport: inProcess(server) });
  await deploy(client);
  await runInstances(client, WARM_UP_INSTANCES, 100, { stream: true });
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
