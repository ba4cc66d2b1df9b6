// A server works for a simulated year, and keeps no more at its end than in its middle (ADR 125). GREVY_WORKING_DAYS says on how
// many of the days a single broker works, and GREVY_CLUSTER_WORKING_DAYS the same for a cluster.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { HAS_DOVECOT } from '@grevy/test-support/connectors/imap-server';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { hasPostgres, startPostgres } from '@grevy/test-support/servers/postgres-server';
import { expect, onTestFinished, test } from 'vitest';
import { Api, EVENTUALLY } from './simulated-year/api.js';
import { startConnectors } from './simulated-year/connectors.js';
import { importEndlessInstance, importHistory } from './simulated-year/imports.js';
import {
  type MeasuredBroker,
  settle,
  type Sizes,
  sizesOfBroker,
  sizesOfProgram,
} from './simulated-year/sizes.js';
import { Office, PARTITIONS } from './simulated-year/working-day.js';

const WORKING_DAYS = Number(process.env['GREVY_WORKING_DAYS'] ?? 8);
const CLUSTER_WORKING_DAYS = Number(process.env['GREVY_CLUSTER_WORKING_DAYS'] ?? 0);
const HAS_TOOLS = HAS_DOVECOT && hasPostgres;
const TIMEOUT = { timeout: 900_000 + WORKING_DAYS * 15_000 + CLUSTER_WORKING_DAYS * 60_000 };
const DAY_MS = 86_400_000;

/** The tables that may grow during a year, each with its reason. */
const GROWING = {
  usageCounts: 'Usage is kept for two years.',
  usageAssignees: 'Usage is kept for two years.',
  'history-deletions':
    'A partition remembers its last 100,000 deletions, for a read model that has missed them.',
  feedDeletions: 'Deletions are kept for a year, for a PostgreSQL database that is restored from a backup.',
  'webhook-claims': 'Each webhook ID keeps its tenant, so that no other tenant can take over its callers.',
  'initial-entries': 'Each deleted user and tenant keeps its ID, so that no namesake inherits its data.',
  'process-versions': 'Each process ID keeps its highest version, so that no number is used twice.',
};

/** A log grows by a segment at a time, and the write-ahead log of SQLite up to its next checkpoint. */
const STEP_BYTES = { '.log': PARTITIONS * 2 ** 20, '.db-wal': 20 * 2 ** 20 };
/** NATS compacts the Raft log of a stream at 8 MiB, or every two minutes. Its size at any one moment is chance, but has a maximum. */
const MAX_BYTES = { 'nats/jetstream/SYS/_js_/*/msgs/*.blk': PARTITIONS * 8 * 2 ** 20 };

/** By kind, the growth that is noise. A leak of one row, file or series on each working day is twice as much. */
const NOISE: Record<string, (measure: { size: number; name: string; days: number }) => number> = {
  rows: ({ days }) => days / 2,
  entities: ({ days }) => days / 2,
  files: ({ days }) => days / 2,
  series: ({ days }) => days / 2,
  'entity-bytes': ({ size }) => size / 10 + 500,
  bytes: ({ size, name }) =>
    name in MAX_BYTES ? MAX_BYTES[name] - size : (STEP_BYTES[extname(name)] ?? size / 4 + 500_000),
  // A heap has the growing tables of its partitions, and caches that take more than half a year to fill. The largest are bounded by
  // MAX_REMEMBERED_CHAINS, MAX_CACHED_ROWS, MAX_CACHED_BATCH_OPERATIONS and MAX_SEEN_WORKERS.
  heap: () => 2_000_000,
};

const SETTINGS = {
  NODE_OPTIONS: `--import ${new URL('simulated-year/report-heap.mjs', import.meta.url)}`,
  ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: String(PARTITIONS),
  ZEEBE_BROKER_GATEWAY_CLUSTER_REQUESTTIMEOUT: '2m',
  GREVY_BROKER_PARTITIONTHREADS: '2',
  ZEEBE_BROKER_DATA_LOGSEGMENTSIZE: '1MB',
  ZEEBE_BROKER_NETWORK_MAXMESSAGESIZE: '256KB',
  ZEEBE_BROKER_EXECUTIONMETRICSEXPORTERENABLED: 'true',
  ZEEBE_CLOCK_CONTROLLED: 'true',
  MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
  GREVY_READMODEL_RETENTION: '3d',
  GREVY_READMODEL_RETENTIONWHILERUNNING: '3d',
  GREVY_READMODEL_RETENTIONOFDELETEDRESOURCES: '3d',
  GREVY_DOCUMENTS_DELETEWITHHISTORY: 'true',
  GREVY_AUDIT_RETENTION: '3d',
  // The shortest retention decides how often the cleanup runs.
  GREVY_READMODEL_RETENTIONOFPROCESS_UNUSED: '1s',
  GREVY_NOTIFICATIONS_WEBHOOK_ALERTS: 'all',
  GREVY_NOTIFICATIONS_ALERTS_CHECKINTERVAL: '1s',
  GREVY_NOTIFICATIONS_ALERTS_UNSERVEDAFTER: '0',
  GREVY_NOTIFICATIONS_ALERTS_CLEARAFTER: '0',
  GREVY_REST_MASKEDVARIABLES: 'token',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: 'demo',
  CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: 'demo',
  CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: 'demo',
};

test.skipIf(!HAS_TOOLS)(
  'every table, file, metric and heap of a broker reaches a plateau',
  TIMEOUT,
  async () => {
    const { directory, env, receiver } = await startTargets();
    const data = join(directory, 'data');
    const server = await startServer(['--data', data], env);
    onTestFinished(() => server.stop('SIGKILL'));

    expect(await growthInYear([{ server, data }], WORKING_DAYS)).toEqual([]);
    expect(receiver.requests.some(({ body }) => body.includes('grevy.alert.cleared'))).toBe(true);
  },
);

test.skipIf(!HAS_TOOLS || NATS_SERVER === undefined || CLUSTER_WORKING_DAYS === 0)(
  'every table, file, metric and heap of a cluster reaches a plateau',
  TIMEOUT,
  async () => {
    const env = {
      ...(await startTargets()).env,
      // A change of leader on a busy machine would abort requests, and move series and heap between the measured brokers.
      ZEEBE_BROKER_CLUSTER_ELECTIONTIMEOUT: '30s',
      GREVY_CLUSTER_AUTOREBALANCE: 'false',
    };
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: PARTITIONS, env });
    onTestFinished(() => cluster.destroy());
    const brokers = cluster.running.map((id) => ({
      server: cluster.broker(id),
      data: join(cluster.directory, String(id)),
    }));

    expect(await growthInYear(brokers, CLUSTER_WORKING_DAYS)).toEqual([]);
  },
);

/** The targets of records, history, notifications and backups. */
async function startTargets() {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-year-'));
  onTestFinished(() => rmSync(directory, { recursive: true, maxRetries: 3 }));
  const receiver = await startTarget(() => ({}));
  onTestFinished(() => receiver.close());
  const database = await startPostgres('year', 'password', 'localhost');
  onTestFinished(() => database.stop());
  const env = {
    ...SETTINGS,
    ZEEBE_BROKER_EXPORTERS_FILE_CLASSNAME: 'io.grevy.exporter.JsonlExporter',
    ZEEBE_BROKER_EXPORTERS_FILE_ARGS_PATH: join(directory, 'records.jsonl'),
    GREVY_POSTGRESQL_URL: `postgresql://year:password@127.0.0.1:${database.port}/postgres`,
    GREVY_NOTIFICATIONS_WEBHOOK_URL: receiver.url,
    GREVY_MONITOR_SIGNIN_SERVERADDRESS: receiver.url,
    ZEEBE_BROKER_DATA_BACKUP_STORE: 'FILESYSTEM',
    ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH: join(directory, 'backups'),
  };
  return { directory, env, receiver };
}

async function growthInYear(
  brokers: readonly MeasuredBroker[],
  workingDays: number,
): Promise<readonly string[]> {
  const half = Math.floor(workingDays / 2);
  const api = new Api(brokers[0].server);
  const management = new ManagementCalls(api.server.managementAddress);
  // The metrics keep a hundred idle job types, which the first half has to exceed.
  const office = new Office(api, await importEndlessInstance(api), Math.ceil(150 / half));
  const connectors = await startConnectors(api, { NODE_OPTIONS: SETTINGS.NODE_OPTIONS });
  const sizesAfter = async (from: number, until: number) => {
    for (let day = from; day < until; day += 1) {
      const offsetMilli = Math.floor(365 / workingDays) * DAY_MS;
      const { body: clock } = await management.post('/actuator/clock/add', { offsetMilli });
      await Promise.all([office.work(day), connectors.work(day), importHistory(api, day, clock.epochMilli)]);
      if (day % 30 !== 0) continue;
      await management.post('/actuator/backups', { backupId: day + 1 });
      await expect
        .poll(() => management.get(`/actuator/backups/${day + 1}`), EVENTUALLY)
        .toMatchObject({ body: { state: 'COMPLETED' } });
      await management.get('/actuator/prometheus');
    }
    await settle(brokers);
    const sizes: Record<string, Sizes> = { connectors: await sizesOfProgram(connectors) };
    for (const [id, broker] of brokers.entries()) sizes[`broker ${id}`] = await sizesOfBroker(broker);
    return sizes;
  };

  const middle = await sizesAfter(0, half);
  const end = await sizesAfter(half, workingDays);

  const changes = Object.keys(end).flatMap((program) =>
    changesOf(program, middle[program], end[program], half),
  );
  console.info(changes.map(({ text }) => text).join('\n'));
  expect(new Set(Object.keys(middle['broker 0']).map((name) => name.split(' ')[0]))).toEqual(
    new Set(Object.keys(NOISE)),
  );
  for (const { server } of brokers) expect(server.output()).not.toMatch(/Cannot write the read model/);
  return changes.filter(({ isGrowth }) => isGrowth).map(({ text }) => text);
}

function changesOf(program: string, before: Sizes, after: Sizes, days: number) {
  return Object.entries(after).flatMap(([measure, later]) => {
    const [kind, name] = measure.split(' ');
    const size = before[measure] ?? 0;
    const isGrowth = !(name in GROWING) && later > size + NOISE[kind]({ size, name, days });
    return later === size ? [] : { text: `${program}, ${measure}: ${size} to ${later}`, isGrowth };
  });
}
