// How long each view and each panel of the dashboard takes for one month out of a year with INSTANCES process instances. The views
// are asked about all processes, and the panels about the largest one. The database has an English
// collation, but no parallel workers, so `cpuMs` is the time on one core and steady on a busy machine.
//
// POSTGRESQL_URL names a server on this machine, in which the benchmark may create and drop a database.
import pg from 'pg';
import { schemaScript } from '../../packages/exporters/postgresql/dist/schema/index.js';
import { REPORTS } from '../../packages/exporters/postgresql/dist/views/views.js';
import { expandedQuery, HISTORY_DASHBOARD } from '../../packages/test-support/server/history-dashboard.mjs';
import { cpuMsOf } from '../harness/process-usage.mjs';
import { print } from '../harness/result.mjs';
import { postgresqlUrl, selected, sizeOf } from '../harness/settings.mjs';
import { fillStatements } from './generated-history.mjs';

const INSTANCES = sizeOf('INSTANCES', 1_000_000);
const ROUNDS = sizeOf('ROUNDS', 3);
const MONTH = { from: new Date('2025-07-01T00:00:00Z'), to: new Date('2025-08-01T00:00:00Z') };
const [from, to] = [MONTH.from, MONTH.to].map((date) => `'${date.toISOString()}'`);
const VARIABLES = { tenant: '<default>', process: 'order-fulfillment-0' };

const QUERIES = [
  ...Object.keys(REPORTS).flatMap((name) => [
    [name, `SELECT * FROM ${name}(${from}, ${to})`],
    [`${name}_by_month`, `SELECT * FROM ${name}_by_month WHERE month = '2025-07-01'`],
  ]),
  ['event_log', `SELECT * FROM event_log WHERE completed_at >= ${from} AND completed_at < ${to}`],
  ...['workload', 'overdue_tasks'].map((name) => [name, `SELECT * FROM ${name}`]),
  ...HISTORY_DASHBOARD.panels.map(({ title, targets: [{ rawSql }] }) => [
    `panel: ${title}`,
    expandedQuery(rawSql, { ...MONTH, intervalMs: 12 * 3_600_000, variables: VARIABLES }),
  ]),
];

/** Indexes are made faster at the end, and tables without a log are filled faster. Neither changes how they are read. */
async function fill(client) {
  await client.query(`${schemaScript('grevy')} SET search_path = grevy; SET maintenance_work_mem = '512MB'`);
  const { rows } = await client.query(
    "SELECT indexname, tablename FROM pg_indexes WHERE schemaname = 'grevy' AND indexname NOT LIKE '%pkey'",
  );
  for (const { indexname, tablename } of rows)
    await client.query(`DROP INDEX ${indexname}; ALTER TABLE ${tablename} SET UNLOGGED`);
  await client.query(fillStatements(INSTANCES));
  await client.query(schemaScript('grevy'));
  await client.query('VACUUM ANALYZE');
}

/** The rows are counted in PostgreSQL, after it has computed all of their columns. */
async function measure(client, sql) {
  const [{ pid }] = (await client.query('SELECT pg_backend_pid() AS pid')).rows;
  const rounds = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const before = cpuMsOf(pid);
    const { rows } = await client.query(`EXPLAIN (ANALYZE, TIMING OFF, FORMAT JSON) ${sql}`);
    const [{ Plan: plan, 'Execution Time': ms }] = rows[0]['QUERY PLAN'];
    rounds.push({ rows: plan['Actual Rows'], cpuMs: cpuMsOf(pid) - before, ms: Math.round(ms) });
  }
  return rounds.sort((one, other) => one.cpuMs - other.cpuMs)[Math.floor(ROUNDS / 2)];
}

const database = `grevy_bench_${process.pid}`;
const owner = new pg.Client(postgresqlUrl());
await owner.connect();
await owner.query(
  `CREATE DATABASE ${database} TEMPLATE template0 ENCODING UTF8 LOCALE_PROVIDER icu ICU_LOCALE 'en-US'`,
);
const client = new pg.Client(Object.assign(new URL(postgresqlUrl()), { pathname: database }).href);
try {
  await client.connect();
  await fill(client);
  await client.query('SET search_path = grevy; SET max_parallel_workers_per_gather = 0');
  const queries = {};
  for (const [name, sql] of selected(QUERIES)) queries[name] = await measure(client, sql);
  const { rows } = await client.query(`
    SELECT current_setting('server_version') AS version, (SELECT count(*)::int FROM process_instances) AS instances,
      (SELECT count(*)::int FROM element_instances) AS elements`);
  print({ ...rows[0], queries });
} finally {
  await client.end();
  await owner.query(`DROP DATABASE ${database}`);
  await owner.end();
}
