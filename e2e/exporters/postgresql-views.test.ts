// The views on the history in PostgreSQL, the dashboard and the guide to both, against a history with known answers.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { processMiner } from '@grevy/test-support/clients/toolchains';
import { run } from '@grevy/test-support/processes/run-in-process';
import { examplesOf } from '@grevy/test-support/repository/pages';
import { readText } from '@grevy/test-support/repository/repository';
import { expandedQuery, HISTORY_DASHBOARD } from '@grevy/test-support/server/history-dashboard.mjs';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';
import { hasPostgres } from '@grevy/test-support/servers/postgres-server';
import { REPORTS, VIEWS } from '../../packages/exporters/postgresql/src/views/views.js';
import { HistoryDatabase } from './postgresql/history-database.js';
import { at, makeKnownHistory } from './postgresql/known-history.js';

const GUIDE = 'docs/guides/analysis.md';
const PERIOD = "('2026-03-01Z', '2026-05-01Z')";
const miner = hasPostgres ? await processMiner() : undefined;

let database: HistoryDatabase;
let server: RunningServer;
let client: pg.Client;

/** Each row as a list, with counts as numbers and intervals as PostgreSQL writes them. */
async function rows(text: string, reader = client): Promise<unknown[][]> {
  const { INT8, INTERVAL, NUMERIC, DATE } = pg.types.builtins;
  const parsers = { [INT8]: Number, [NUMERIC]: Number, [INTERVAL]: String, [DATE]: String };
  const types = { getTypeParser: (id) => parsers[id] ?? pg.types.getTypeParser(id) };
  return (await reader.query({ text, rowMode: 'array', types })).rows;
}

async function connect(user?: string): Promise<pg.Client> {
  const connection = new pg.Client({ connectionString: database.url(user && { user, password: user }) });
  await connection.connect();
  return connection;
}

const grevy = (...args: string[]) => run('grevy', args, { env: { ZEEBE_REST_ADDRESS: server.restAddress } });

describe.skipIf(!hasPostgres)('the views on the history', () => {
  beforeAll(async () => {
    database = await HistoryDatabase.start();
    server = await startServer(['--ephemeral', '--postgresql', database.url()], {
      ZEEBE_CLOCK_CONTROLLED: 'true',
      GREVY_READMODEL_RETENTION: 'unlimited',
    });
    await makeKnownHistory(server);
    client = await connect();
    // The months of the views must not depend on the zone of the session.
    await client.query("SET timezone = 'Asia/Tokyo'");
    const ended = () => rows('SELECT count(ended_at) FROM grevy.process_instances');
    await vi.waitFor(async () => expect(await ended()).toEqual([[7]]), { timeout: 60_000, interval: 250 });
  });
  afterAll(async () => {
    await client?.end();
    await server?.stop();
    database.server.stop();
  });

  it('give the cycle time with its percentiles, for a period and by month', async () => {
    expect(await rows(`SELECT * FROM grevy.cycle_times${PERIOD} ORDER BY process_id`)).toEqual([
      ['<default>', 'claim', 2, 1, '00:35:00', '00:35:00', '00:47:00', '00:48:30', '00:49:42', '00:50:00'],
      ['<default>', 'order', 3, 1, '00:43:20', '00:20:00', '01:24:00', '01:32:00', '01:38:24', '01:40:00'],
    ]);
    const byMonth =
      "SELECT month, completed, canceled, p50_time FROM grevy.cycle_times_by_month WHERE process_id = 'order'";
    expect(await rows(`${byMonth} ORDER BY month`)).toEqual([
      ['2026-03-01', 2, 1, '00:15:00'],
      ['2026-04-01', 1, 0, '01:40:00'],
    ]);
  });

  it('count the start of a period, but not its end', async () => {
    const period = `('${at(10).toISOString()}', '${at(20).toISOString()}')`;
    expect(await rows(`SELECT process_id, completed, max_time FROM grevy.cycle_times${period}`)).toEqual([
      ['order', 1, '00:10:00'],
    ]);
  });

  it('say where time is spent, also by the instances that are still there', async () => {
    const columns = "element_id, executions, active, p50_time, total_time > interval '30 days'";
    const query = `SELECT ${columns} FROM grevy.element_times${PERIOD}`;
    expect(await rows(`${query} WHERE process_id = 'order' ORDER BY 1`)).toEqual([
      ['charge', 5, 1, '00:30:00', true],
      ['check', 1, 0, '01:10:00', false],
      ['received', 5, 0, '00:00:00', false],
      ['shipped', 3, 0, '00:00:00', false],
      ['size', 3, 0, '00:00:00', false],
    ]);
    expect(await rows(`${query} WHERE element_id = 'notify'`)).toEqual([['notify', 9, 0, '00:00:00', false]]);
  });

  it('give the paths with their frequency', async () => {
    const columns = 'activities, instances, share, mean_time, sequence_flows';
    expect(
      await rows(`SELECT ${columns} FROM grevy.paths${PERIOD} WHERE process_id = 'order' ORDER BY 2 DESC`),
    ).toEqual([
      [
        'Order received > Charge the card > Order shipped',
        2,
        0.6667,
        '00:15:00',
        ['small', 'to-charge', 'to-size'],
      ],
      [
        'Order received > Charge the card > Check the order > Order shipped',
        ...[1, 0.3333, '01:40:00', ['checked', 'large', 'to-charge', 'to-size']],
      ],
    ]);
    const ofClaims = `SELECT activities, 'back' = ANY (sequence_flows) FROM grevy.paths${PERIOD} WHERE process_id = 'claim'`;
    expect(await rows(`${ofClaims} ORDER BY 2`)).toEqual([
      ['filed > Review > notify > copying > copy > settled', false],
      ['filed > Review > notify > copying > copy > settled', true],
    ]);
  });

  it('count the rounds of a loop as rework, but neither items nor retries', async () => {
    const columns = 'element_id, instances, instances_with_rework, repetitions, repeated_time';
    expect(
      await rows(`SELECT ${columns} FROM grevy.rework${PERIOD} ORDER BY process_id, element_id`),
    ).toEqual([
      ['copies', 2, 0, 0, '00:00:00'],
      ['copy', 2, 0, 0, '00:00:00'],
      ['notify', 2, 1, 1, '00:00:00'],
      ['review', 3, 1, 1, '00:40:00'],
      ['charge', 4, 0, 0, '00:00:00'],
      ['check', 1, 0, 0, '00:00:00'],
    ]);
  });

  it('group incidents by their cause', async () => {
    const columns = 'element_name, error_type, cause, incidents, active, instances, mean_time_to_resolve';
    expect(await rows(`SELECT ${columns} FROM grevy.incident_causes${PERIOD} ORDER BY cause`)).toEqual([
      ['Charge the card', 'JOB_NO_RETRIES', 'Card # was declined', 2, 0, 2, '00:10:00'],
      ['Charge the card', 'JOB_NO_RETRIES', 'No connection', 1, 1, 1, null],
    ]);
  });

  it('give the open, overdue and completed tasks of each group', async () => {
    expect(await rows('SELECT * FROM grevy.workload ORDER BY candidate_group')).toEqual([
      ['<default>', 'claim', 'legal', 1, 1, 1, at(0)],
      ['<default>', 'claim', 'sales', 1, 1, 1, at(0)],
      ['<default>', 'claim', null, 1, 0, 0, at(0)],
    ]);
    expect(await rows('SELECT element_name, assignee, due_at FROM grevy.overdue_tasks')).toEqual([
      ['Review', null, at(30)],
    ]);
    const columns = 'process_id, candidate_group, completed, completed_late, canceled, p50_time';
    expect(await rows(`SELECT ${columns} FROM grevy.task_times${PERIOD} ORDER BY 1, 2`)).toEqual([
      ['claim', 'legal', 2, 1, 0, '00:25:00'],
      ['claim', 'sales', 3, 1, 1, '00:20:00'],
      ['order', null, 1, 0, 0, '01:10:00'],
    ]);
  });

  it('have the same event log as the exported file', async () => {
    const { stdout } = await grevy('history', 'export', 'event-log', '--format', 'jsonl', '-o', '-');
    const exported = stdout
      .trimEnd()
      .split('\n')
      .map((line) => Object.values(JSON.parse(line)));
    const ofEvents = `case_id::text, activity, completed_at, resource, started_at, element_id, element_type, element_instance_key::text`;
    const ordered = async (query: string) =>
      JSON.parse(JSON.stringify(await rows(`${query} ORDER BY case_id, completed_at, element_instance_key`)));
    const ofCases = 'business_id, process_id, process_version, case_state, tenant_id';
    const completer =
      '(SELECT completed_by FROM grevy.user_tasks t WHERE t.element_instance_key = e.element_instance_key)';
    expect(
      await ordered(`SELECT ${ofEvents}, ${ofCases}, ${completer} FROM grevy.case_events${PERIOD} e`),
    ).toEqual(exported);
    expect(await ordered(`SELECT ${ofEvents} FROM grevy.event_log`)).toEqual(
      exported.map((row) => row.slice(0, 8)),
    );
    expect(
      await rows(
        'SELECT resource, count(*) FROM grevy.event_log WHERE resource IS NOT NULL GROUP BY 1 ORDER BY 1',
      ),
    ).toEqual([
      ['ann', 2],
      ['bob', 1],
      ['cem', 1],
      ['payments', 3],
    ]);
  });

  it('give a reader no more than the tables do', async () => {
    const views = [...Object.keys(VIEWS), ...Object.keys(REPORTS).map((name) => `${name}_by_month`)];
    const all = [...views, ...Object.keys(REPORTS).map((name) => name + PERIOD)];
    const tables = ['process_instances', 'element_instances', 'jobs', 'user_tasks', 'incidents'];
    await client.query(`
      CREATE ROLE insurer LOGIN PASSWORD 'insurer'; GRANT USAGE ON SCHEMA grevy TO insurer;
      GRANT SELECT ON ${views.map((name) => `grevy.${name}`).join(', ')} TO insurer`);
    const insurer = await connect('insurer');
    onTestFinished(() => insurer.end());
    for (const name of all)
      await expect(rows(`SELECT * FROM grevy.${name}`, insurer), name).rejects.toThrow(
        'permission denied for table',
      );

    for (const table of tables) {
      await client.query(`
        GRANT SELECT ON grevy.${table} TO insurer; ALTER TABLE grevy.${table} ENABLE ROW LEVEL SECURITY;
        CREATE POLICY claims ON grevy.${table} TO insurer USING (process_id = 'claim')`);
    }
    for (const name of all) {
      const expected = name.startsWith('incident_causes') ? [] : [['claim']];
      expect(await rows(`SELECT DISTINCT process_id FROM grevy.${name}`, insurer), name).toEqual(expected);
    }
  });

  it('answer the queries of the guide, and have only documented columns', async () => {
    const [guide, reference] = [GUIDE, 'docs/reference/reports.md'].map((page) => readText(page));
    const queries = [...guide.matchAll(/^```sql\n([^]*?)^```$/gm)].map(([, sql]) =>
      sql.replaceAll('2026-11', '2026-03'),
    );
    expect(queries).not.toEqual([]);
    for (const query of queries) expect(await rows(query), query).not.toEqual([]);
    for (const name of [...Object.keys(VIEWS), ...Object.keys(REPORTS).map((each) => each + PERIOD)]) {
      const { fields } = await client.query(`SELECT * FROM grevy.${name} LIMIT 0`);
      const words = [name.replace(PERIOD, ''), ...fields.map((field) => field.name)];
      expect(words.filter((word) => !reference.includes(`\`${word}\``))).toEqual([]);
    }
  });

  describe('in the dashboard', () => {
    const { panels, templating } = HISTORY_DASHBOARD;
    const query = (sql: string, process: string) =>
      client.query(
        expandedQuery(sql, {
          from: at(0),
          to: at(120),
          intervalMs: 3_600_000,
          variables: { tenant: '<default>', process },
        }),
      );

    it('fill the variables', async () => {
      const [, tenants, processes] = templating.list;
      expect((await query(tenants.query, '')).rows).toEqual([{ tenant_id: '<default>' }]);
      expect((await query(processes.query, '')).rows).toEqual([
        { process_id: 'claim' },
        { process_id: 'order' },
      ]);
    });

    it.each(panels)(
      'fill the panel $title',
      async ({ title, targets: [{ rawSql, format }], fieldConfig }) => {
        const { rows, fields } = await query(rawSql, title.startsWith('Incidents') ? 'order' : 'claim');
        const names = fields.map(({ name }) => name);
        expect(rows).not.toEqual([]);
        expect(names).toEqual(
          expect.arrayContaining(fieldConfig.overrides.map(({ matcher }) => matcher.options)),
        );
        // Grafana shows an interval or an array as the text of PostgreSQL, and needs a sorted column `time` for a series.
        const { INT8, NUMERIC, FLOAT8, TEXT, TIMESTAMPTZ } = pg.types.builtins;
        expect([INT8, NUMERIC, FLOAT8, TEXT, TIMESTAMPTZ]).toEqual(
          expect.arrayContaining(fields.map((each) => each.dataTypeID)),
        );
        if (format === 'time_series') expect(rows.map(({ time }) => time)).toEqual([at(0), at(60), at(120)]);

        const unknown = await query(rawSql, 'none');
        for (const process of ["x' OR true --", "x\\' OR true --"])
          expect((await query(rawSql, process)).rows).toEqual(unknown.rows);
      },
    );

    it('draw each instance once', async () => {
      const { targets } = panels.find(({ title }) => title === 'Throughput');
      const series = (await query(targets[0].rawSql, 'order')).rows;
      expect(series.map(({ Completed, Canceled }) => `${Completed} ${Canceled}`)).toEqual([
        '2 1',
        '1 0',
        '0 0',
      ]);
    });
  });

  it.skipIf(miner === undefined)(
    "let pm4py discover the example's flow, as the exported file does",
    async () => {
      const directory = mkdtempSync(join(tmpdir(), 'grevy-mining-'));
      onTestFinished(() => rmSync(directory, { recursive: true }));
      const search = ['process:order', 'state:completed'];
      await grevy('history', 'export', 'event-log', ...search, '--output', join(directory, 'events.csv'));
      const scripts = examplesOf(GUIDE).filter(({ name }) => name?.endsWith('.py'));
      for (const { name, text } of scripts)
        writeFileSync(join(directory, name), text.replaceAll('2026-11', '2026-03'));
      const env = {
        ...process.env,
        HISTORY_URL: database.url().replace('postgresql:', 'postgresql+psycopg:'),
      };
      const args = [...miner.args, ...scripts.map(({ name }) => name)];
      const { stdout } = await promisify(execFile)(miner.command, args, { cwd: directory, env });

      const flow = {
        cases: 3,
        follows: {
          'Order received > Charge the card': 3,
          'Charge the card > Order shipped': 2,
          'Charge the card > Check the order': 1,
          'Check the order > Order shipped': 1,
        },
        starts: ['Order received'],
        ends: ['Order shipped'],
        tree: "->( 'Order received', 'Charge the card', X( tau, 'Check the order' ), 'Order shipped' )",
      };
      expect(JSON.parse(stdout)).toEqual({ 'mine_file.py': flow, 'mine_database.py': flow });
    },
  );
});
