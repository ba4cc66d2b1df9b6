// The loop of one channel, with a virtual clock: retries, what it stores, and what it gives up.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { RecordedMetrics } from '@grevy/exporter-api/testing';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { DeliveryReport } from '../src/delivery/delivery-report.js';
import { Notifier } from '../src/delivery/notifier.js';
import {
  MAX_LAG_RECORDS,
  MAX_NOTIFICATION_AGE_MS,
  MAX_QUEUED_RECORDS,
  OUTBOX_SWEEP_MS,
  OVERDUE_TASKS_PER_QUERY,
} from '../src/limits.js';

const START_MS = 1_000_000;

/** A partition whose tasks are all for Ana and Ben, with the position and the metadata that a broker would store. */
class Partition {
  readonly runtime = new VirtualRuntime({ startMs: START_MS });
  readonly metrics = new RecordedMetrics();
  /** The due dates of the open tasks, by their keys. */
  readonly tasks = new Map<string, number>();
  readonly log = [];
  readonly sent: string[] = [];
  readonly errors: string[] = [];
  stored = { position: -1, metadata: undefined };
  blocked: string | undefined;
  clockOffsetMs = 0;
  /** Records of other value types at the end of the log. */
  otherRecords = 0;
  isDiskLow = false;
  untilInHistory = async (_position: number) => undefined;
  reply = (_recipient: string, _event: object): object => ({ kind: 'sent' });
  probe: (() => Promise<void>) | undefined;
  #notifier: Notifier | undefined;

  get nowMs(): number {
    return this.runtime.now() + this.clockOffsetMs;
  }

  async start(): Promise<this> {
    const ignore = () => undefined;
    const logger = { debug: ignore, info: ignore, warn: ignore, error: (line) => this.errors.push(line) };
    this.#notifier = new Notifier({
      partitionId: 1,
      runtime: this.runtime,
      brokerStartedAt: this.runtime.now(),
      reportsOverdue: true,
      report: new DeliveryReport('email', this.metrics, logger),
      openSource: () => ({
        readPartition: async () => ({
          nowMs: this.nowMs,
          position: this.log.length + this.otherRecords,
          isDiskLow: this.isDiskLow,
        }),
        dueTasks: async (query) => this.#dueTasks(query),
        taskDetails: async ({ event, position }) => {
          await this.untilInHistory(position);
          return this.tasks.has(event.taskKey) ? { recipients: { unreachable: [] } } : undefined;
        },
      }),
      noticeOf: (event) => event,
      channel: {
        probe: this.probe,
        messagesOf: (event) =>
          ['ana', 'ben'].map((recipient) => ({ recipient, send: async () => this.#send(recipient, event) })),
      },
      controller: {
        updateLastExportedRecordPosition: (position, metadata = this.stored.metadata) => {
          if (position > this.stored.position) this.stored = { position, metadata };
        },
        replaceMetadata: (metadata) => (this.stored = { ...this.stored, metadata }),
        readMetadata: () => this.stored.metadata,
        reportBlocked: (reason) => (this.blocked = reason),
      },
    });
    onTestFinished(() => this.#notifier?.stop());
    for (const event of this.log.slice(Math.max(this.stored.position, 0))) this.offer(event);
    await nextTurn();
    return this;
  }

  /** Keeps only what was stored before, as a crash does. */
  async crash(): Promise<void> {
    const { stored } = this;
    await this.#notifier?.stop();
    this.#notifier = undefined;
    this.stored = stored;
  }

  create(taskKey: number, dueMs = Infinity): void {
    this.tasks.set(String(taskKey), dueMs);
    const kind = dueMs === Infinity ? 'new' : 'overdue';
    const event = { kind, taskKey: String(taskKey), position: this.log.length + 1, atMs: this.nowMs, dueMs };
    this.log.push(event);
    this.offer(event);
  }

  offer(event): void {
    this.#notifier?.offer(event.position, () => [event]);
  }

  async pass(seconds: number): Promise<void> {
    await nextTurn();
    for (let second = 0; second < seconds; second++) {
      this.runtime.advance(1_000);
      await nextTurn();
    }
  }

  #send(recipient: string, event): object {
    const outcome = this.reply(recipient, event);
    if (outcome.kind === 'sent') this.sent.push(`${event.kind} ${event.taskKey} ${recipient}`);
    return outcome;
  }

  #dueTasks({ after, untilMs, limit }) {
    const isAfter = ({ dueMs, taskKey }) =>
      dueMs > after.dueMs || (dueMs === after.dueMs && Number(taskKey) > Number(after.taskKey));
    return [...this.tasks]
      .map(([taskKey, dueMs]) => ({ taskKey, dueMs }))
      .filter((task) => isAfter(task) && task.dueMs <= untilMs)
      .sort((a, b) => a.dueMs - b.dueMs)
      .slice(0, limit);
  }
}

const both = (...notifications: readonly string[]) =>
  notifications.flatMap((each) => [`${each} ana`, `${each} ben`]);
const SENT = () => ({ kind: 'sent' });
const OUTAGE = () => {
  throw new Error('connection refused');
};

test('the first start reports nothing from before, but a due date that passes later', async () => {
  const partition = new Partition();
  partition.create(1);
  partition.create(2, START_MS + 500);
  partition.create(3, START_MS + 5_000);
  await partition.pass(1);

  await partition.start();
  await partition.pass(6);

  expect(partition.sent).toEqual(both('overdue 3'));
});

test('an outage blocks the exporter, and afterwards everything is sent, except for tasks that have ended', async () => {
  const partition = await new Partition().start();
  partition.reply = OUTAGE;
  partition.create(1);
  partition.create(2, START_MS + 5_000);
  partition.create(3);
  await partition.pass(10);
  partition.create(4);
  partition.tasks.delete('3');
  expect(partition.blocked).toBe('connection refused');

  partition.reply = SENT;
  await partition.pass(30);

  expect(partition.sent).toEqual(both('new 1', 'new 4', 'overdue 2'));
  expect([partition.blocked, partition.stored.position]).toEqual([undefined, 4]);
});

test('after a crash, a notification goes to the recipients who did not get it, and a due date that has passed is reported', async () => {
  const partition = await new Partition().start();
  partition.create(1, START_MS + 60_000);
  partition.reply = (recipient) => (recipient === 'ben' ? OUTAGE() : SENT());
  partition.create(2);
  partition.create(3);
  await partition.pass(1);
  await partition.crash();
  partition.clockOffsetMs = 3 * MAX_NOTIFICATION_AGE_MS;
  partition.reply = SENT;

  await partition.start();
  await partition.pass(2);

  expect(partition.sent).toEqual(both('new 2', 'new 3', 'overdue 1'));
});

test('more tasks with one due date than a query returns are each reported once, and the metadata does not grow', async () => {
  const partition = await new Partition().start();
  const keys = Array.from({ length: 2 * OVERDUE_TASKS_PER_QUERY + 1 }, (_, index) => index + 1);
  for (const key of keys) partition.create(key, START_MS + 2_000);
  partition.reply = (_, { taskKey }) => (taskKey === '150' ? OUTAGE() : SENT());
  await partition.pass(3);
  await partition.crash();
  partition.reply = SENT;

  await partition.start();
  await partition.pass(2);

  expect(partition.sent).toEqual(both(...keys.map((key) => `overdue ${key}`)));
  expect(partition.stored.metadata.length).toBeLessThan(200);
});

test('a task that a query finds before its record arrives is reported once', async () => {
  const partition = await new Partition().start();
  const dueMs = START_MS + 500;
  partition.tasks.set('1', dueMs);
  await partition.pass(2);

  partition.create(1, dueMs);
  await partition.pass(2);

  expect(partition.sent).toEqual(both('overdue 1'));
});

test('an idle partition stores nothing', async () => {
  const partition = await new Partition().start();
  const { stored } = partition;

  await partition.pass(5);

  expect(partition.stored).toBe(stored);
});

test('a deferred recipient holds up nobody, and is retried also after a crash', async () => {
  const partition = await new Partition().start();
  partition.reply = (recipient) =>
    recipient === 'ana' ? { kind: 'deferred', reason: 'greylisted' } : SENT();
  partition.create(1);
  partition.create(2);
  await partition.pass(15);
  expect([partition.sent, partition.blocked]).toEqual([['new 1 ben', 'new 2 ben'], undefined]);
  expect(partition.metrics.value('grevy_notifications_email_failed_total')).toBe(4);

  await partition.crash();
  partition.reply = SENT;
  await partition.start();

  expect(partition.sent.slice(2)).toEqual(['new 1 ana', 'new 2 ana']);
});

test('a message that is deferred for a day is given up if others get through, and is a problem until then', async () => {
  const partition = await new Partition().start();
  partition.reply = (recipient) =>
    recipient === 'ana' ? { kind: 'deferred', reason: 'mailbox full' } : SENT();
  partition.create(1);
  await partition.pass(15);

  partition.clockOffsetMs = MAX_NOTIFICATION_AGE_MS;
  await partition.pass(20);
  expect([partition.errors, partition.blocked]).toEqual([[], expect.stringContaining('still deferred')]);
  partition.create(2);
  await partition.pass(40);

  expect(partition.errors).toEqual([expect.stringMatching(/given up.*24 hours.*new-1-/)]);
  expect([partition.blocked, partition.metrics.value('grevy_notifications_email_waiting')]).toEqual([
    undefined,
    1,
  ]);
});

test.each([
  ['refuses connections', OUTAGE],
  ['fails each message', () => ({ kind: 'failed', reason: 'connection refused' })],
])(
  'a target that %s for days loses no notification of an open task, and stays a problem',
  async (_, reply) => {
    const partition = await new Partition().start();
    partition.reply = reply;
    for (const key of [1, 2, 3]) partition.create(key);
    await partition.pass(5);
    partition.tasks.delete('2');

    partition.clockOffsetMs = 3 * MAX_NOTIFICATION_AGE_MS;
    await partition.pass(90);
    // The log can be compacted all the same.
    expect([partition.blocked !== undefined, partition.stored.position]).toEqual([true, 3]);
    await partition.crash();
    partition.reply = SENT;
    await partition.start();
    await partition.pass(2);

    expect([partition.sent, partition.errors, partition.blocked]).toEqual([
      both('new 1', 'new 3'),
      [],
      undefined,
    ]);
  },
);

test.each([true, false])(
  'an outage stays a problem when its last task ends; with a probe: %s',
  async (hasProbe) => {
    const partition = new Partition();
    if (hasProbe) partition.probe = async () => void partition.reply('', {});
    await partition.start();
    partition.reply = OUTAGE;
    partition.create(1);
    await partition.pass(5);

    partition.tasks.delete('1');
    for (let second = 0; second < 60; second++) {
      await partition.pass(1);
      expect(partition.blocked).toBe('connection refused');
    }
    partition.reply = SENT;
    if (!hasProbe) partition.create(2);
    await partition.pass(31);

    expect(partition.blocked).toBeUndefined();
  },
);

test(
  'more old notifications than the outbox takes wait in the log, until tasks end or disk space is low',
  { tags: 'long' },
  async () => {
    const partition = await new Partition().start();
    partition.reply = OUTAGE;
    const count = 2500;
    for (let key = 1; key <= count; key++) partition.create(key);
    await partition.pass(5);
    partition.clockOffsetMs = MAX_NOTIFICATION_AGE_MS;
    await partition.pass(30);
    const parked = partition.stored.position;
    expect([parked > 1000, parked < count - 200, partition.errors]).toEqual([true, true, []]);

    for (let key = 101; key <= 200; key++) partition.tasks.delete(String(key));
    partition.runtime.advance(OUTBOX_SWEEP_MS);
    await partition.pass(31);
    const kept = partition.stored.position;
    expect(kept).toBeGreaterThan(parked + 90);

    partition.isDiskLow = true;
    await partition.pass(31);
    expect(partition.errors).toEqual([expect.stringMatching(`disk space is low.*number: ${count - kept};`)]);
    expect([partition.stored.position, partition.blocked]).toEqual([count, 'connection refused']);
  },
);

test('notifications that keep too many records in the log move to the outbox when disk space is low', async () => {
  const partition = await new Partition().start();
  partition.reply = OUTAGE;
  for (const key of [1, 2, 3]) partition.create(key);
  await partition.pass(1);

  partition.otherRecords = MAX_LAG_RECORDS + 1;
  await partition.pass(5);
  expect(partition.stored.position).toBe(1);
  partition.isDiskLow = true;
  partition.untilInHistory = () => Promise.reject(new Error('The read model is behind.'));
  await partition.pass(30);
  expect([partition.errors, partition.stored.position]).toEqual([[], 3]);

  partition.untilInHistory = async () => undefined;
  partition.reply = SENT;
  await partition.pass(31);
  expect(partition.sent).toEqual(both('new 1', 'new 2', 'new 3'));
});

test('during a bulk load, the notifications share one wait for the history', async () => {
  const partition = await new Partition().start();
  let reached = 0;
  partition.untilInHistory = async (position) => {
    if (position > reached) await new Promise((resolve) => partition.runtime.after(2_000, resolve));
    reached = position;
    partition.otherRecords += 1;
  };
  for (let key = 1; key <= 20; key += 1) partition.create(key);
  await partition.pass(6);

  expect(partition.sent).toHaveLength(40);
});

test('records beyond the capacity of the queue stay in the log', async () => {
  const partition = await new Partition().start();
  partition.reply = OUTAGE;
  partition.create(0);
  await partition.pass(1);
  for (let key = 1; key <= MAX_QUEUED_RECORDS; key++) partition.create(key);

  expect(() => partition.create(MAX_QUEUED_RECORDS + 1)).toThrow(/MAX_QUEUED_RECORDS.*connection refused/);
});

test('failures that may concern the channel block the exporter, lose nothing, and hold up no other message', async () => {
  const partition = await new Partition().start();
  partition.reply = (_, { taskKey }) => (taskKey === '3' ? SENT() : { kind: 'failed', reason: '550 No' });
  for (const key of [1, 2]) partition.create(key);
  await partition.pass(3);
  expect(partition.blocked).toBe('550 No');

  partition.create(3);
  await partition.pass(1);
  expect([partition.blocked, partition.sent]).toEqual([undefined, both('new 3')]);

  partition.reply = SENT;
  await partition.pass(15);
  expect(partition.sent).toEqual(both('new 3', 'new 1', 'new 2'));
});

test('nothing is sent during the pause that the receiver has asked for', async () => {
  const partition = await new Partition().start();
  partition.reply = () => {
    partition.reply = SENT;
    throw new Error('429', { cause: Object.assign(new Error(), { retryAfterMs: 90_000 }) });
  };
  partition.create(1);
  await partition.pass(5);
  partition.create(2);
  await partition.pass(84);
  expect(partition.sent).toEqual([]);

  await partition.pass(2);
  expect(partition.sent).toEqual(both('new 1', 'new 2'));
});
