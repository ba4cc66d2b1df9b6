// What the export to PostgreSQL costs a server at full load, and whether it keeps up. Two servers take turns, one of which exports.
// POSTGRESQL_URL names a database in which the benchmark may create and drop a schema. It needs Linux.
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import pg from 'pg';
import { freePort } from '../free-port.mjs';
import { machine, print } from '../machine.mjs';
import { Load } from '../side-by-side/load.mjs';
import { MODELS } from '../side-by-side/models.mjs';
import { RunningServer } from '../side-by-side/running-server.mjs';

const { POSTGRESQL_URL, MASKED_VARIABLES = '' } = process.env;
const ROUNDS = Number(process.env.ROUNDS ?? 5);
const MODEL_IDS = process.env.MODELS?.split(',') ?? Object.keys(MODELS);
const IN_FLIGHT = 256;
const POLL_MS = 100;
const SCHEMA = `grevy_bench_${process.pid}`;
const MAIN = fileURLToPath(new URL('../../packages/grevy/dist/main.js', import.meta.url));

const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
const rounded = (value) => Number(value.toPrecision(3));

const cpuMsOf = ({ rounds }) => rounds.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / rounds.length;

async function startServer(variables) {
  const [grpcPort, restPort, managementPort] = await Promise.all([freePort(), freePort(), freePort()]);
  const server = new RunningServer({ grpcPort, restPort }, [managementPort]);
  const ports = ['--port', grpcPort, '--rest-port', restPort, '--management-port', managementPort];
  server.run(process.execPath, [MAIN, 'start', '--data', 'data', '--host', '127.0.0.1', ...ports], {
    ZEEBE_BROKER_BACKPRESSURE_ENABLED: 'false',
    GREVY_REST_MASKEDVARIABLES: MASKED_VARIABLES,
    ...variables,
  });
  await server.whenListening();
  return server;
}

/** The CPU time includes what the server does after the last response, until `whenExported` has resolved. */
async function round({ server, load }, count, whenExported = () => undefined) {
  const cpuMs = server.cpuMs;
  const startedAt = performance.now();
  await load.saturate(count, IN_FLIGHT);
  const endedAt = performance.now();
  await whenExported(count);
  const behindMs = performance.now() - endedAt;
  await server.whenSettled();
  return {
    cpuMs: (server.cpuMs - cpuMs) / count,
    perSecond: (count * 1_000) / (endedAt - startedAt),
    behindMs,
  };
}

async function compare(modelId, database) {
  const { warmUpInstances, roundInstances } = MODELS[modelId];
  const sides = [];
  // `Load.first` runs one instance.
  let expected = 1;
  const whenExported = async (count) => {
    expected += count;
    const ended = `SELECT count(*) FROM ${SCHEMA}.process_instances WHERE ended_at IS NOT NULL`;
    while (Number((await database.query(ended)).rows[0].count) < expected) await sleep(POLL_MS);
  };
  try {
    for (const variables of [{}, { GREVY_POSTGRESQL_URL: POSTGRESQL_URL, GREVY_POSTGRESQL_SCHEMA: SCHEMA }]) {
      const server = await startServer(variables);
      sides.push({ server, load: new Load(server, 'grpc', modelId), rounds: [] });
      await sides.at(-1).load.first();
    }
    const [without, exporting] = sides;
    // The first round warms up.
    for (let index = 0; index <= ROUNDS; index += 1) {
      const count = index === 0 ? warmUpInstances : roundInstances;
      const rounds = [await round(without, count), await round(exporting, count, whenExported)];
      if (index > 0) sides.forEach((side, at) => side.rounds.push(rounds[at]));
    }
    const figures = ({ server, rounds }) => ({
      instancesPerSecond: Math.round(median(rounds.map(({ perSecond }) => perSecond))),
      cpuMsPerInstance: rounded(cpuMsOf({ rounds })),
      memoryMb: Math.round(server.rssMb),
    });
    const ratios = exporting.rounds.map(({ cpuMs }, index) => cpuMs / without.rounds[index].cpuMs);
    return {
      instancesPerRound: roundInstances,
      without: figures(without),
      exporting: figures(exporting),
      moreCpuPercent: Math.round(100 * (cpuMsOf(exporting) / cpuMsOf(without) - 1)),
      moreCpuPercentOfEachRound: ratios.map((ratio) => Math.round(100 * (ratio - 1))),
      // From the last response of a round until PostgreSQL has every instance.
      longestDelayMs: Math.round(Math.max(...exporting.rounds.map(({ behindMs }) => behindMs))),
    };
  } finally {
    for (const { server, load } of sides) {
      await load.close();
      await server.stop();
    }
    await database.query(`DROP SCHEMA IF EXISTS ${SCHEMA} CASCADE`);
  }
}

if (POSTGRESQL_URL === undefined) {
  console.error('The benchmark postgresql is left out: set POSTGRESQL_URL.');
} else {
  const database = new pg.Client({ connectionString: POSTGRESQL_URL });
  await database.connect();
  try {
    const models = {};
    for (const modelId of MODEL_IDS) models[modelId] = await compare(modelId, database);
    print({ benchmark: 'export to PostgreSQL', machine: machine(), rounds: ROUNDS, ...models });
  } finally {
    await database.end();
  }
}
