// How long each view and each panel of the dashboard takes for one month out of a year with INSTANCES process instances. The views
// are asked about all processes, and the panels about the largest one. PostgreSQL has its default settings and an English
// collation, but no parallel workers, so `cpuMs` is the time on one core and steady on a busy machine.
//
// It needs Linux, `initdb` and `pg_ctl`, and a user other than root. HISTORY names a directory that is kept, and ONLY is a regular
// expression for the names of the queries.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import { schemaScript } from '../../packages/exporters/postgresql/dist/schema/index.js';
import { REPORTS } from '../../packages/exporters/postgresql/dist/views/views.js';
import { expandedQuery, HISTORY_DASHBOARD } from '../../packages/test-support/server/history-dashboard.mjs';
import { machine, print } from '../machine.mjs';
import { fillStatements } from './generated-history.mjs';

const INSTANCES = Number(process.env.INSTANCES ?? 1_000_000);
const ROUNDS = Number(process.env.ROUNDS ?? 3);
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
  const cpuMs = () => Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
  const rounds = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const before = cpuMs();
    const { rows } = await client.query(`EXPLAIN (ANALYZE, TIMING OFF, FORMAT JSON) ${sql}`);
    const [{ Plan: plan, 'Execution Time': ms }] = rows[0]['QUERY PLAN'];
    rounds.push({ rows: plan['Actual Rows'], cpuMs: Math.round(cpuMs() - before), ms: Math.round(ms) });
  }
  return rounds.sort((one, other) => one.cpuMs - other.cpuMs)[Math.floor(ROUNDS / 2)];
}

const directory = process.env.HISTORY ?? mkdtempSync(join(tmpdir(), 'grevy-views-'));
const run = (program, ...args) => execFileSync(program, ['-D', join(directory, 'data'), ...args]);
const isNew = !existsSync(join(directory, 'data'));
if (isNew)
  run(
    'initdb',
    '-U',
    'bench',
    '-A',
    'trust',
    '-E',
    'UTF8',
    '--no-locale',
    '--locale-provider=icu',
    '--icu-locale=en-US',
  );
const settings = `-c listen_addresses= -k ${directory} -c max_parallel_workers_per_gather=0`;
run('pg_ctl', 'start', '-w', '-l', join(directory, 'log'), '-o', settings);
const client = new pg.Client({ host: directory, user: 'bench', database: 'postgres' });
try {
  await client.connect();
  if (isNew) await fill(client);
  await client.query(`${schemaScript('grevy')} SET search_path = grevy`);
  const queries = {};
  for (const [name, sql] of QUERIES) {
    if (new RegExp(process.env.ONLY ?? '').test(name)) queries[name] = await measure(client, sql);
  }
  const { rows } = await client.query(`
    SELECT current_setting('server_version') AS version, (SELECT count(*)::int FROM process_instances) AS instances,
      (SELECT count(*)::int FROM element_instances) AS elements`);
  print({ benchmark: 'postgresql-views', ...rows[0], queries, machine: machine() });
} finally {
  await client.end();
  run('pg_ctl', 'stop', '-w');
  if (process.env.HISTORY === undefined) rmSync(directory, { recursive: true });
}
