// The CPU time of an instance as partitions, gateway processes and the read model are added to a server. The servers of a series
// run at the same time and work in turn. PARTITIONS and GATEWAYS list the numbers to compare.
import { fsyncMs } from '../harness/fsync.mjs';
import { print } from '../harness/result.mjs';
import { NO_BACK_PRESSURE, startServer } from '../harness/server.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { median, round } from '../harness/statistics.mjs';
import { temporaryDirectory } from '../harness/temporary-directory.mjs';
import { connect, deploy, runInstances } from '../harness/workload.mjs';

/** Of one turn. A server rests after each, and the first second after a rest costs more. */
const INSTANCES = sizeOf('INSTANCES', 12_000);
const ROUNDS = sizeOf('ROUNDS', 7);
/** How well a process was compiled stays with it, and differs by a tenth: each series is started several times. */
const STARTS = sizeOf('STARTS', 3);
const PARTITIONS = (process.env.PARTITIONS ?? '1,3,6,12').split(',').map(Number);
const GATEWAYS = (process.env.GATEWAYS ?? '1,2,4').split(',').map(Number);
const IN_FLIGHT_PER_PARTITION = 50;
const CONNECTIONS = 8;

/** A server with its clients, which works when it is its turn. */
async function start({ partitions = 1, gateways = 1, hasReadModel = false }) {
  const server = await startServer({
    args: ['start', '--data', temporaryDirectory(), ...(hasReadModel ? [] : ['--no-read-model'])],
    env: {
      ...NO_BACK_PRESSURE,
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: partitions,
      GREVY_GATEWAY_PROCESSES: gateways,
    },
  });
  const clients = Array.from({ length: CONNECTIONS }, () => connect(server));
  for (const client of clients) await client.topology();
  await deploy(clients[0]);
  const run = async (count) => {
    const before = server.cpuMs;
    const perSecond = await runInstances(clients, count, IN_FLIGHT_PER_PARTITION * partitions, {
      stream: true,
    });
    await server.whenQuiet();
    return { perSecond, cpuMs: (server.cpuMs - before) / count };
  };
  // Each process compiles its code while it runs.
  await run(INSTANCES * (gateways + 1));
  return {
    run,
    async stop() {
      await Promise.all(clients.map((client) => client.close()));
      await server.stop();
    },
  };
}

/** Each turn is compared with that of the first server in the same round: a shared machine is never the same for long. */
async function series(cases) {
  const turns = cases.map(() => []);
  for (let started = 0; started < STARTS; started += 1) {
    const servers = [];
    for (const settings of cases) servers.push(await start(settings));
    for (let number = 0; number < ROUNDS; number += 1) {
      for (const [place, server] of servers.entries()) turns[place].push(await server.run(INSTANCES));
    }
    for (const server of servers) await server.stop();
  }
  return cases.map((settings, place) => ({
    ...settings,
    cpuMsPerInstance: round(median(turns[place].map(({ cpuMs }) => cpuMs)), 3),
    instancesPerSecond: Math.round(median(turns[place].map(({ perSecond }) => perSecond))),
    timesTheFirst: round(median(turns[place].map(({ cpuMs }, turn) => cpuMs / turns[0][turn].cpuMs))),
  }));
}

print({
  instancesOfATurn: INSTANCES,
  rounds: ROUNDS,
  fsyncMs: await fsyncMs(temporaryDirectory()),
  morePartitions: await series(PARTITIONS.map((partitions) => ({ partitions }))),
  moreGateways: await series(GATEWAYS.map((gateways) => ({ partitions: PARTITIONS.at(-1), gateways }))),
  readModel: await series([{ hasReadModel: true }, { hasReadModel: false }]),
});
