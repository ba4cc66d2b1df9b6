// Queries take turns, make way for each other, and end at their deadline (ADR 273).
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FULL_ACCESS, listedTenants } from '@grevy/protocol';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { LONG_THREAD_KEEP_ALIVE_MS } from '../src/limits.js';
import { inMemoryFilter } from '../src/search/in-memory-filter.js';
import { copyInto } from '../src/storage/copy.js';
import { CHECK_INTERRUPTION, interruptibly } from '../src/storage/interruption.js';
import { LongSearch, Scan } from '../src/storage/long-search.js';
import { openForReading, ReadModelError } from '../src/storage/open-database.js';
import { connect } from '../src/storage/sqlite.js';
import { sharedClockMs } from '../src/thread/messages.js';
import { QueryThread } from '../src/thread/query-thread.js';
import { QueryThreadPool } from '../src/thread/query-thread-pool.js';
import { compared, Scenario } from '@grevy/test-support/read-model/scenario';

const directory = mkdtempSync(join(tmpdir(), 'grevy-query-threads-'));
const file = join(directory, 'read-model.db');
/** It has so many other variables before the long ones that a search by a pattern counts as a scan. */
const scannedFile = join(directory, 'scanned.db');
const emptyFile = join(directory, 'empty.db');

beforeAll(() => {
  const scenario = new Scenario();
  copyInto(scenario.database, emptyFile);
  scenario.deploy('process order\n  start: startEvent');
  for (const end of 'bcd') scenario.create('order', JSON.stringify({ essay: 'a'.repeat(900_000) + end }));
  scenario.catchUp();
  copyInto(scenario.database, file);
  scenario.database
    .exec(`WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 10000)
    INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since) SELECT n, 1, 1, n, 0, 0, 1 FROM numbers`);
  copyInto(scenario.database, scannedFile);
});
afterAll(() => rmSync(directory, { recursive: true }));

const isLike = (value: string) => compared('value', { operator: '$like', value });

function search(pattern: string, access = FULL_ACCESS) {
  const query = { filter: isLike(pattern), sort: [], page: { kind: 'offset', from: 0, limit: 10 } };
  return { kind: 'search', entity: 'variables', query, access } as const;
}

/** It would take many minutes. */
const SLOW_PATTERN = `*${'a?'.repeat(8_000)}x*`;
const SLOW = search(SLOW_PATTERN);
const QUICK = search('"a*');

function closing<Closable extends { close(): Promise<void> }>(threads: Closable): Closable {
  onTestFinished(() => threads.close());
  return threads;
}

it('finds a long value by a long pattern', { tags: 'long' }, async () => {
  const threads = closing(new QueryThreadPool().open(file));

  expect(await threads.ask(search(`*${'a'.repeat(16_000)}c*`))).toMatchObject({ totalItems: 1 });
});

it('interrupts a query at its deadline, and goes on with the same thread', { tags: 'long' }, async () => {
  const thread = closing(new QueryThread());
  await thread.ask(file, QUICK);

  await expect(thread.ask(file, SLOW, sharedClockMs() + 100)).rejects.toMatchObject({
    status: 'DEADLINE_EXCEEDED',
  });
  expect(await thread.ask(file, search('*ab*'))).toMatchObject({ totalItems: 1 });
});

it('ends a running and a waiting query whose caller has gone, and goes on with the same thread', async () => {
  const thread = closing(new QueryThread());
  const leaving = new AbortController();
  const first = thread.ask(file, QUICK);
  const slow = [SLOW, SLOW].map((each) =>
    thread.ask(file, each, Infinity, leaving.signal).catch(({ status }) => status),
  );
  await first;

  leaving.abort();

  expect(await Promise.all(slow)).toEqual(['CANCELLED', 'CANCELLED']);
  expect(await thread.ask(file, QUICK)).toMatchObject({ totalItems: 3 });
});

it(
  'sends a scan away when others wait, however long the time slice of other queries is',
  { tags: 'long' },
  async () => {
    const thread = closing(new QueryThread(Infinity, 0));

    const results = await Promise.allSettled([thread.ask(scannedFile, SLOW), thread.ask(file, QUICK)]);

    expect(results).toMatchObject([{ reason: expect.any(Scan) }, { value: { totalItems: 3 } }]);
  },
);

it(
  'lets a query that has used up its time slices, as on a cold cache, pass several scans',
  { tags: 'long' },
  async () => {
    const threads = closing(new QueryThreadPool(1).open(scannedFile));
    const { ask } = QueryThread.prototype;
    const spy = vi.spyOn(QueryThread.prototype, 'ask');
    onTestFinished(() => spy.mockRestore());
    const scans = [1, 2, 3].map(() => threads.ask(SLOW).catch(({ message }) => message));
    await expect.poll(() => spy.mock.calls.length, { timeout: 20_000 }).toBeGreaterThanOrEqual(5);
    let slices = 2;
    spy.mockImplementation(function (file, request, ...rest) {
      const isCold = (request.request ?? request) === QUICK && (slices -= 1) >= 0;
      return isCold ? Promise.reject(new LongSearch()) : ask.call(this, file, request, ...rest);
    });

    expect(await Promise.race([...scans, threads.ask(QUICK)])).toMatchObject({ totalItems: 3 });
  },
);

it(
  'answers other queries while a slow one runs, and interrupts that one when it is closed',
  { tags: 'long' },
  async () => {
    const threads = closing(new QueryThreadPool().open(file));
    const slow = threads.ask(SLOW).catch((error: Error) => error.message);

    expect(await Promise.race([slow, threads.ask(QUICK)])).toMatchObject({ totalItems: 3 });
    await threads.close();
    expect(await slow).toBe('The read model is closed.');
  },
);

it('serves 24 replicas on the threads of the pool, each from its own file', { tags: 'long' }, async () => {
  const started = vi.fn();
  process.on('worker', started);
  onTestFinished(() => void process.off('worker', started));
  const pool = new QueryThreadPool(2);
  const files = Array.from({ length: 24 }, (_, index) => (index % 3 === 0 ? file : emptyFile));

  for (const each of files)
    expect(await closing(pool.open(each)).ask(QUICK)).toMatchObject({ totalItems: each === file ? 3 : 0 });

  expect(started).toHaveBeenCalledTimes(2);
});

it(
  'keeps the second thread for the next long query, until it has been idle for a while',
  { tags: 'long' },
  async () => {
    const started = vi.fn();
    process.on('worker', started);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void (vi.useRealTimers(), process.off('worker', started)));
    const threads = closing(new QueryThreadPool(1).open(file));
    // The first thread refuses a statement of this length.
    const filter = {
      kind: 'any',
      filters: Array.from({ length: 400 }, (_, index) => isLike(`"b${index}*x`)),
    };
    const threadsAfter = async (idleMs: number) => {
      vi.advanceTimersByTime(idleMs);
      await threads.ask({ ...QUICK, query: { ...QUICK.query, filter } });
      return started.mock.calls.length;
    };

    expect(await threadsAfter(0)).toBe(2);
    expect(await threadsAfter(LONG_THREAD_KEEP_ALIVE_MS - 1)).toBe(2);
    expect(await threadsAfter(LONG_THREAD_KEEP_ALIVE_MS - 1)).toBe(2);
    expect(await threadsAfter(LONG_THREAD_KEEP_ALIVE_MS)).toBe(3);
  },
);

it('completes the query of one replica while another replica is closed', { tags: 'long' }, async () => {
  const pool = new QueryThreadPool(1);
  const [staying, leaving] = [closing(pool.open(file)), pool.open(emptyFile)];

  const results = await Promise.allSettled([staying.ask(QUICK), leaving.ask(QUICK), leaving.close()]);

  expect(results).toMatchObject([{ value: { totalItems: 3 } }, { status: 'rejected' }, {}]);
});

it(
  'interrupts a query for another query, but not for its own part in another file',
  { tags: 'long' },
  async () => {
    const thread = closing(new QueryThread(0));
    await thread.ask(file, QUICK);
    const slowBeside = (request, timeoutMs: number) =>
      Promise.all([thread.ask(file, SLOW, sharedClockMs() + timeoutMs), thread.ask(emptyFile, request)]);

    await expect(slowBeside(SLOW, 100)).rejects.toMatchObject({ status: 'DEADLINE_EXCEEDED' });
    await expect(slowBeside(QUICK, 50_000)).rejects.toThrow(LongSearch);
  },
);

it(
  'sends queries elsewhere while a statement that cannot be interrupted blocks the thread',
  { tags: 'long' },
  async () => {
    const locked = join(directory, 'locked.db');
    const holder = connect(locked, false);
    holder.exec('CREATE TABLE partitions (id); BEGIN EXCLUSIVE');
    const thread = closing(new QueryThread(100));
    const blocking = thread.ask(locked, { kind: 'progress' }).catch(() => 'ended');

    await expect(Promise.race([blocking, thread.ask(file, QUICK)])).rejects.toThrow(LongSearch);
    holder.close();
  },
);

tableTest([
  ['user', { sender: { kind: 'user', name: 'bob' } }],
  ['tenant', { tenants: listedTenants(['other']) }],
])('serves another %s before the backlog of the first', async (_, other) => {
  const thread = closing(new QueryThread());
  const order: number[] = [];
  const requests = [QUICK, QUICK, QUICK, search('"a*', { ...FULL_ACCESS, ...other })];

  await Promise.all(
    requests.map((request, index) => thread.ask(file, request).then(() => order.push(index))),
  );

  expect(order).toEqual([0, 3, 1, 2]);
});

it('reuses a statement that was interrupted', () => {
  const database = openForReading(file);
  onTestFinished(() => database.close());
  const statement = database.prepare(`SELECT key FROM variables WHERE ${CHECK_INTERRUPTION}`);
  const check = vi.fn(() => {
    if (check.mock.calls.length > 1) throw new Error('Stop');
  });

  expect(() => interruptibly(check, () => statement.all())).toThrow('Stop');
  expect(statement.all()).toHaveLength(3);
});

it('rejects a filter that would block the thread of the gateway', { tags: 'long' }, () => {
  expect(() => inMemoryFilter(isLike(SLOW_PATTERN))({ value: 'a'.repeat(60_000) })).toThrow('too many steps');
});

it('says why it cannot answer, and goes on until it is closed', { tags: 'long' }, async () => {
  const thread = closing(new QueryThread());
  await expect(thread.ask(file, QUICK, Infinity, AbortSignal.abort())).rejects.toMatchObject({
    status: 'CANCELLED',
  });
  await expect(thread.ask(file, { kind: 'measure-log' })).rejects.toEqual(
    new ReadModelError('The read model could not execute the query: The image is closed.'),
  );
  expect(await thread.ask(file, QUICK)).toMatchObject({ totalItems: 3 });
  await thread.close();
  await expect(thread.ask(file, QUICK)).rejects.toThrow('The read model is closed.');
});

it('counts on a thread of its own', { tags: 'long' }, async () => {
  const threads = closing(new QueryThreadPool(1).open(file));
  const count = { kind: 'count', entity: 'variables', filter: isLike('*c"'), access: FULL_ACCESS };
  expect([await threads.count(count), threads.isRunning()]).toEqual([1, false]);
  await threads.ask(QUICK);
  expect(threads.isRunning()).toBe(true);
});
