// Measures everything that a server keeps. Tables, files, metrics and threads are enumerated, so a new one is measured too.
import { cpSync, readdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { CheckpointStore, DATA_FILE } from '@grevy/store';
import { overdueStores } from '@grevy/test-support/server/file-search';
import { ManagementCalls } from '@grevy/test-support/server/management-calls';
import type { RunningServer } from '@grevy/test-support/server/running-server';
import { expect } from 'vitest';
import { connect } from '../../../packages/read-model/src/storage/sqlite.js';
import { Api } from './api.js';

/** By kind and name, such as `rows jobs`. */
export type Sizes = Record<string, number>;

export interface MeasuredBroker {
  readonly server: RunningServer;
  readonly data: string;
}

export type MeasuredProgram = Pick<RunningServer, 'process' | 'output' | 'managementAddress'>;

const SLOWLY = { timeout: 300_000, interval: 250 };

const pathsIn = (data: string) => readdirSync(data, { recursive: true, encoding: 'utf8' });
const isReadModel = (path: string) => path.endsWith('read-model.db');

/** Lets everything expire, and waits until the brokers have caught up, because they remove and erase in real time. */
export async function settle(brokers: readonly MeasuredBroker[]): Promise<void> {
  const management = new ManagementCalls(brokers[0].server.managementAddress);
  const files = brokers.flatMap(({ data }) =>
    pathsIn(data)
      .filter(isReadModel)
      .map((path) => join(data, path)),
  );
  // The retention of a deleted resource and of a released reference begins only when a sweep has noticed it.
  for (let round = 0; round < 2; round += 1) {
    // Under a controlled clock, retention follows the newest record, and the record of a change still has the former time.
    for (const offsetMilli of [8 * 86_400_000, 1])
      await management.post('/actuator/clock/add', { offsetMilli });
    await Promise.all(files.map(settleRows));
  }
  const released = (file: string) =>
    query(file, 'SELECT * FROM documentReferences WHERE releasedMs IS NOT NULL');
  await expect.poll(() => files.flatMap(released), SLOWLY).toEqual([]);
  for (const { server } of brokers) await expect.poll(() => overdueStores(server), SLOWLY).toEqual([]);
}

export async function sizesOfProgram(program: MeasuredProgram): Promise<Sizes> {
  const sizes: Sizes = {};
  const add = (name: string, size: number) => (sizes[name] = (sizes[name] ?? 0) + size);
  const { text } = await new ManagementCalls(program.managementAddress).get('/actuator/prometheus');
  // Requests reach the partitions by chance, so a series counts once for all partitions.
  for (const series of new Set(text.replace(/\bpartition="\d+"/g, '').match(/^\w+(\{.*\})?/gm)))
    add(`series ${series.split('{')[0]}`, 1);
  for (const name of ['zeebe_job_events_total', 'zeebe_job_events_created'])
    if (`series ${name}` in sizes) sizes[`series ${name}`] = mostJobTypesOfPartition(text, name);

  const { length } = program.output();
  const printed = () => program.output().slice(length);
  const threads = () =>
    [...program.output().matchAll(/thread (\d+) began/g)]
      .map(([, id]) => id)
      .filter((id) => !program.output().includes(`thread ${id} ended`));
  program.process.kill('SIGUSR2');
  await expect
    .poll(() => threads().every((id) => printed().includes(`heap of thread ${id}:`)), SLOWLY)
    .toBe(true);
  // Threads come and go, so the largest one of each script counts.
  for (const [, bytes, script] of printed().matchAll(/heap of thread \d+: (\d+) in (.*)/g))
    sizes[`heap ${script}`] = Math.max(sizes[`heap ${script}`] ?? 0, Number(bytes));
  return sizes;
}

/** Each partition keeps its own newest job types, so their union depends on which partitions got the last instances. */
function mostJobTypesOfPartition(scrape: string, metric: string): number {
  const types: Record<string, Set<string>> = {};
  for (const line of scrape.split('\n').filter((each) => each.startsWith(`${metric}{`)))
    (types[/\bpartition="(\d+)"/.exec(line)[1]] ??= new Set()).add(/\btype="([^"]*)"/.exec(line)[1]);
  return Math.max(...Object.values(types).map(({ size }) => size));
}

export async function sizesOfBroker({ server, data }: MeasuredBroker): Promise<Sizes> {
  const management = new ManagementCalls(server.managementAddress);
  expect((await management.post('/actuator/partitions/takeSnapshot')).status).toBe(200);
  // The reader thread ends when it is idle, so a slow machine would find its heap in only one of two measurements.
  await new Api(server).post('/expression/evaluation', { expression: '=1 + 1' });
  const sizes = await sizesOfProgram(server);
  const add = (name: string, size: number) => (sizes[name] = (sizes[name] ?? 0) + size);
  for (const path of pathsIn(data)) {
    const stat = statSync(join(data, path), { throwIfNoEntry: false });
    const kind = path.replace(/[\w-]*\d[\w-]*/g, '*');
    add(`files ${kind}`, 1);
    if (stat?.isFile()) add(`bytes ${kind}`, stat.size);
    if (isReadModel(path))
      for (const [table, count] of rowCounts(join(data, path))) add(`rows ${table}`, count);
    if (!path.endsWith(join('state', DATA_FILE))) continue;
    const copy = join(dirname(data), 'checkpoint');
    cpSync(join(data, path), join(copy, DATA_FILE));
    const store = CheckpointStore.open(copy);
    for (const table of store.tables) {
      for (const [, value] of store.scan(table)) {
        add(`entities ${table}`, 1);
        add(`entity-bytes ${table}`, value.length);
      }
    }
    await store.close();
    rmSync(copy, { recursive: true });
  }
  return sizes;
}

/** Retention has caught up when a whole sweep has changed nothing. */
async function settleRows(file: string): Promise<void> {
  for (let previous = []; ;) {
    query(file, "INSERT INTO actors (kind, name) VALUES (0, 'unused') RETURNING id");
    await expect.poll(() => query(file, "SELECT id FROM actors WHERE name = 'unused'"), SLOWLY).toEqual([]);
    const counts = rowCounts(file);
    if (isDeepStrictEqual(counts, previous)) return;
    previous = counts;
  }
}

function rowCounts(file: string): [table: string, count: number][] {
  // The marks come and go with every sweep.
  const tables = query(file, "SELECT name FROM sqlite_schema WHERE type = 'table' AND name <> 'sweepMarks'");
  const counts = tables.map(({ name }) => `(SELECT count(*) FROM ${name}) AS ${name}`);
  return Object.entries(query(file, `SELECT ${counts.join()}`)[0]);
}

function query(file: string, sql: string) {
  const database = connect(file, false);
  try {
    database.exec('PRAGMA busy_timeout = 60000');
    return database.prepare(sql).all();
  } finally {
    database.close();
  }
}
