// What exporting costs processing. Two servers work in turn, one of which exports to a search server that answers at once.
// Both run for some seconds first: until then much of their processor time goes into compiling. INSTANCES sets the length of
// a turn.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BenchServer } from '../end-to-end/server.mjs';
import { connect, deploy, percentiles, round, runInstances } from '../end-to-end/workload.mjs';
import { machine, print } from '../machine.mjs';
import { startTarget } from './target.mjs';

const INSTANCES = Number(process.env.INSTANCES ?? 5_000);
const TURNS = Number(process.env.ROUNDS ?? 11);
const WARM_UP_INSTANCES = 10_000;
const IN_FLIGHT = 100;

const directory = mkdtempSync(join(tmpdir(), 'grevy-bench-'));
const module = import.meta.resolve('../../packages/exporters/opensearch/dist/index.js');
const median = (values) => percentiles(values).p50;

async function start(name, exporters) {
  const server = await BenchServer.start({
    dataDirectory: join(directory, name),
    broker: { partitions: { processing: { flowControl: 'none' } } },
    exporters,
  });
  const client = await connect(server);
  await deploy(client);
  await runInstances(client, WARM_UP_INSTANCES, IN_FLIGHT);
  return { server, client, rates: [], cpuMs: [] };
}

async function turn({ server, client, rates, cpuMs }) {
  const before = await server.usage();
  const { instancesPerSecond } = await runInstances(client, INSTANCES, IN_FLIGHT);
  const after = await server.usage();
  rates.push(instancesPerSecond);
  cpuMs.push((after.cpuMs - before.cpuMs) / INSTANCES);
}

const target = await startTarget();
try {
  const without = await start('without', []);
  const exporting = await start('exporting', [{ id: 'search', module, args: { url: target.url } }]);
  for (let number = 0; number < TURNS; number += 1) {
    await turn(without);
    await turn(exporting);
  }
  for (const { client, server } of [without, exporting]) {
    await client.close();
    await server.stop();
  }
  const figures = ({ rates, cpuMs }) => ({
    instancesPerSecond: round(median(rates), 0),
    serverCpuMsPerInstance: round(median(cpuMs), 3),
  });
  const lostShares = without.rates.map((rate, index) => 1 - exporting.rates[index] / rate);
  print({
    benchmark: 'processing while exporting',
    machine: machine(),
    instancesPerTurn: INSTANCES,
    turns: TURNS,
    without: figures(without),
    exporting: figures(exporting),
    // Of a turn without exporting and the next one with it: the machine is never the same for long.
    lostShare: round(median(lostShares), 2),
    lostShareOfPairs: lostShares.map((share) => round(share)),
  });
} finally {
  target.stop();
  rmSync(directory, { recursive: true, force: true });
}
