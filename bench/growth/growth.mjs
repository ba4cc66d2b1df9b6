// What an instance costs the server as partitions and gateways are added: `npm run bench -- growth`. Clients have
// connections enough for all gateways, and keep 50 instances in flight for each partition. Linux only.
//
// The servers of a series run side by side and work in turn; the figures are medians. PARTITIONS and GATEWAYS name other
// numbers, IN_FLIGHT another load for all servers. READ_MODEL=1 measures them as they are installed.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { machine, print } from '../machine.mjs';
import { fsyncMs } from '../end-to-end/fsync.mjs';
import { BenchServer } from '../end-to-end/server.mjs';
import { connect, deploy, insist, percentiles, round } from '../end-to-end/workload.mjs';
import { processorTime, untilAtRest, usedBetween } from './processor-time.mjs';

const HAS_READ_MODEL = process.env.READ_MODEL === '1';
/** Of one turn. With the read model a server rests after each, and the first second after a rest costs more. */
const INSTANCES = Number(process.env.INSTANCES ?? (HAS_READ_MODEL ? 12_000 : 5_000));
/** For each thread or process, which compiles its code while it runs. */
const WARM_UP_INSTANCES = Math.min(3 * INSTANCES, 15_000);
const PARTITIONS_BEHIND_GATEWAYS = Number(process.env.PARTITIONS_BEHIND_GATEWAYS ?? 12);
const IN_FLIGHT_PER_PARTITION = 50;
const CONNECTIONS = 8;
const ROUNDS = Number(process.env.ROUNDS ?? 7);
/** How well a process was compiled stays with it, and differs by a tenth: each series is started several times. */
const STARTS = Number(process.env.STARTS ?? 3);
const PARTITIONS = numbers(process.env.PARTITIONS ?? '1,3,6,12');
const GATEWAYS = numbers(process.env.GATEWAYS ?? '1,2,4');
/** The largest rise of the processor time per instance that is asked for. */
const TARGET = 1.15;

function numbers(text) {
  return text.split(',').filter(Boolean).map(Number);
}

/** Creates instances and completes their jobs over all connections, until `count` are done. */
async function runInstances(clients, count, inFlight) {
  let created = 0;
  let completed = 0;
  const waiters = [];
  const workers = clients.map((client) =>
    client.openWorker({
      type: 'work',
      stream: true,
      maxJobsActive: Math.ceil((inFlight * 2) / clients.length),
      handler: async (job) => {
        await client.completeJob({ jobKey: job.key, variables: '{"done":true}' });
        completed += 1;
        waiters.shift()?.();
      },
    }),
  );
  const began = performance.now();
  await Promise.all(
    Array.from({ length: inFlight }, async (_, number) => {
      const client = clients[number % clients.length];
      while (created < count) {
        created += 1;
        await insist(() =>
          client.createProcessInstance({ bpmnProcessId: 'work', version: -1, variables: '{"a":1}' }),
        );
        while (created - completed > inFlight) await new Promise((resolve) => waiters.push(resolve));
      }
    }),
  );
  while (completed < count) await new Promise((resolve) => setTimeout(resolve, 1));
  const seconds = (performance.now() - began) / 1_000;
  await Promise.all(workers.map((worker) => worker.close()));
  return count / seconds;
}

/** A server with its clients, which works when it is its turn. */
async function start(partitions, gateways) {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-growth-'));
  const server = await BenchServer.start({
    dataDirectory: join(directory, 'data'),
    partitionCount: partitions,
    broker: { partitions: { processing: { flowControl: 'none' } } },
    gateway: { processes: gateways },
    ...(HAS_READ_MODEL ? { readModel: {} } : {}),
  });
  const clients = [];
  for (let number = 0; number < CONNECTIONS; number += 1) {
    const client = await connect(server);
    await client.topology();
    clients.push(client);
  }
  await deploy(clients[0]);
  const inFlight = Number(process.env.IN_FLIGHT ?? IN_FLIGHT_PER_PARTITION * partitions);
  await runInstances(clients, WARM_UP_INSTANCES * Math.max(2, gateways), inFlight);
  await untilAtRest(server.child.pid);
  const turns = [];
  return {
    turns,
    async turn() {
      const before = processorTime(server.child.pid);
      const instancesPerSecond = await runInstances(clients, INSTANCES, inFlight);
      if (HAS_READ_MODEL) await untilAtRest(server.child.pid);
      const used = usedBetween(before, processorTime(server.child.pid), INSTANCES);
      turns.push({ instancesPerSecond, ...used, total: used.process + used.children });
    },
    async stop() {
      await Promise.all(clients.map((client) => client.close()));
      await server.stop();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

const median = (values) => percentiles(values.map((value) => value * 1_000)).p50 / 1_000;

/** The turns of each case. */
async function inTurn(cases) {
  const servers = [];
  try {
    for (const [partitions, gateways] of cases) servers.push(await start(partitions, gateways));
    for (let number = 0; number < ROUNDS; number += 1) {
      for (const server of servers) await server.turn();
    }
  } finally {
    for (const server of servers) await server.stop();
  }
  return servers.map(({ turns }) => turns);
}

/** Each turn is compared with that of the first server in the same round: a shared machine is never the same for long. */
async function series(cases) {
  const starts = [];
  for (let number = 0; number < STARTS; number += 1) starts.push(await inTurn(cases));
  const timesTheFirst = (start, place) => start[place].map(({ total }, turn) => total / start[0][turn].total);
  return cases.map(([partitions, gateways], place) => {
    const turns = starts.flatMap((start) => start[place]);
    const of = (name) => median(turns.map((turn) => turn[name]));
    return {
      partitions,
      gateways,
      serverCpuMsPerInstance: round(of('total'), 3),
      ofThat: {
        mainThread: round(of('mainThread'), 3),
        serverProcess: round(of('process'), 3),
        gatewayProcesses: round(of('children'), 3),
      },
      instancesPerSecond: Math.round(of('instancesPerSecond')),
      timesTheFirst: round(median(starts.flatMap((start) => timesTheFirst(start, place)))),
      ofEachStart: starts.map((start) => round(median(timesTheFirst(start, place)))),
    };
  });
}

print({
  benchmark: 'growth: processor time per instance with more partitions and gateways',
  machine: machine(),
  instancesOfATurn: INSTANCES,
  rounds: ROUNDS,
  hasReadModel: HAS_READ_MODEL,
  fsyncMs: await fsyncMs(tmpdir()),
  target: `at most ${TARGET} times the first of its series`,
  morePartitions: await series(PARTITIONS.map((partitions) => [partitions, 1])),
  moreGateways: await series(GATEWAYS.map((gateways) => [PARTITIONS_BEHIND_GATEWAYS, gateways])),
});
