// The alerts of one channel, with a virtual clock: when they fire and clear, how many messages they cause, and who gets them.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { RecordedMetrics } from '@grevy/exporter-api/testing';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { Alerter } from '../src/alerts/alerter.js';
import { WEBHOOK_FORMATS } from '../src/channels/webhook-formats.js';
import { DeliveryReport } from '../src/delivery/delivery-report.js';

const MINUTE_MS = 60_000;

const cause = (key: string, others = {}) => ({
  key,
  tenantId: '<default>',
  subject: { processDefinitionId: key, processName: null },
  count: 1,
  oldestMs: 1,
  search: 'state:active',
  ...others,
});
const causes = (length: number, tenantOf = (_index: number) => '<default>') =>
  Array.from({ length }, (_, index) => cause(`p${index}`, { tenantId: tenantOf(index) }));

/** It is checked every minute. */
class Cluster {
  readonly runtime = new VirtualRuntime({ startMs: 1_000_000 });
  readonly metrics = new RecordedMetrics();
  readonly sent = [];
  conditions = [];
  unchecked: string | undefined;
  isReachable = true;
  error = { text: 'declined', isMasked: false };
  metadata: Uint8Array | undefined;
  maxStoredBytes = 0;
  blocked: string | undefined;
  reply = (_recipient: string): object => ({ kind: 'sent' });
  #alerter: Alerter;

  constructor(private readonly settings = {}) {
    this.#alerter = this.#open();
    onTestFinished(() => this.#alerter.stop());
  }

  /** The next leader has only the metadata. */
  async failOver(metadata = this.metadata): Promise<void> {
    await this.#alerter.stop();
    this.metadata = metadata;
    this.#alerter = this.#open();
  }

  /** Returns the messages of these minutes. */
  async pass(minutes: number, conditions = this.conditions): Promise<readonly string[]> {
    const before = this.sent.length;
    this.conditions = conditions;
    await nextTurn();
    for (let minute = 0; minute < minutes; minute++) {
      this.runtime.advance(MINUTE_MS);
      await nextTurn();
    }
    return this.sent.slice(before).map(({ recipient, headline }) => `${recipient} ${headline}`);
  }

  #open(): Alerter {
    const ignore = () => undefined;
    const send = async (recipient: string, notice: object) => {
      const outcome = this.reply(recipient);
      if (outcome.kind === 'sent') this.sent.push({ recipient, ...notice });
      return outcome;
    };
    return new Alerter({
      runtime: this.runtime,
      report: new DeliveryReport('email', this.metrics, { warn: ignore, error: ignore }, 'alerts'),
      settings: {
        kinds: ['incidents'],
        recipients: [{ address: 'ops' }],
        language: 'en',
        monitorUrl: 'https://example.com/operate',
        checkIntervalMs: MINUTE_MS,
        unservedAfterMs: 3 * MINUTE_MS,
        clearAfterMs: 5 * MINUTE_MS,
        ...this.settings,
      },
      openSource: () => ({
        conditions: async ([kind]) => {
          if (!this.isReachable) throw new Error('no response');
          return [{ kind, conditions: this.conditions, unchecked: this.unchecked }];
        },
        errorMessage: async () => this.error,
      }),
      channel: {
        messagesOf: (notice, { mailboxes }) =>
          mailboxes.map(({ address }) => ({ recipient: address, send: () => send(address, notice) })),
      },
      controller: {
        readMetadata: () => this.metadata,
        replaceMetadata: (metadata) => {
          this.metadata = metadata;
          this.maxStoredBytes = Math.max(this.maxStoredBytes, metadata.length);
        },
        reportBlocked: (reason) => (this.blocked = reason),
      },
    });
  }
}

const [FIRING, CLEARED] = ['ops Alert: Incidents – a', 'ops Cleared: Incidents – a'];
const SUMMARY = 'ops Alert: Incidents – further causes';

test('a cause fires once and clears once, across failovers, and is a new alert when it returns', async () => {
  const cluster = new Cluster();
  expect(await cluster.pass(1, [cause('a')])).toEqual([]);
  expect(await cluster.pass(1, [cause('a', { count: 10_000 })])).toEqual([FIRING]);
  expect(cluster.sent[0].emailLines).toContain('Incidents so far: 10,000');
  await cluster.failOver();
  expect(await cluster.pass(200)).toEqual([]);
  await cluster.failOver();
  expect(await cluster.pass(5, [])).toEqual([]);
  expect(await cluster.pass(1)).toEqual([CLEARED]);
  await cluster.failOver();
  expect(await cluster.pass(10)).toEqual([]);
  expect(await cluster.pass(2, [cause('a')])).toEqual([FIRING]);
  const ids = cluster.sent.map(({ data }) => data.alert.id);
  expect(ids.map((id) => ids.indexOf(id))).toEqual([0, 0, 2]);
});

test('a message that a crash repeats has the same ID', async () => {
  const cluster = new Cluster();
  await cluster.pass(2, [cause('a')]);
  const { metadata } = cluster;
  await cluster.pass(2, [cause('a'), cause('b')]);
  await cluster.failOver(metadata);
  await cluster.pass(2);
  expect(cluster.sent[2].id).toBe(cluster.sent[1].id);
});

test.each([
  ['an incomplete reading', { unchecked: 'lagging' }],
  ['a source that does not respond', { isReachable: false }],
  ['an uncertain condition', { conditions: ['a', 'b'].map((key) => cause(key, { isUncertain: true })) }],
])('%s changes no alert, and restarts the wait', async (_, fault) => {
  const cluster = new Cluster();
  await cluster.pass(2, [cause('a')]);
  await cluster.pass(4, []);
  expect(await Object.assign(cluster, fault).pass(30)).toEqual([]);
  Object.assign(cluster, { unchecked: undefined, isReachable: true });
  expect(await cluster.pass(5, [])).toEqual([]);
  expect(await cluster.pass(1)).toEqual([CLEARED]);
});

test('workers get the whole delay to reconnect to a new leader', async () => {
  const cluster = new Cluster({ kinds: ['unserved-jobs'] });
  expect(await cluster.pass(3, [cause('a')])).toEqual([]);
  await cluster.failOver();
  expect(await cluster.pass(3)).toEqual([]);
  expect(await cluster.pass(1)).toEqual(['ops Alert: Jobs without a worker – a']);
});

test('a flapping cause is one alert', async () => {
  const cluster = new Cluster();
  for (let round = 0; round < 50; round++) await cluster.pass(3, round % 2 ? [] : [cause('a')]);
  expect(cluster.sent).toHaveLength(1);
});

test(
  'thousands of causes share a summary, which hides neither a new cause nor another tenant',
  { tags: 'long' },
  async () => {
    const cluster = new Cluster();
    const many = [...causes(1_999), cause('a', { count: 9 })];
    const first = await cluster.pass(2, many);
    expect([first.length, first[0], first[20]]).toEqual([21, FIRING, SUMMARY]);
    const summary = cluster.sent[20];
    expect(summary.data.alert).toMatchObject({ isSummary: true, count: 1_980 });
    await cluster.failOver();
    many.push(cause('b', { tenantId: 'south' }));
    expect(await cluster.pass(50)).toEqual(['ops Alert: Incidents – b']);
    expect(await cluster.pass(270)).toHaveLength(80);

    expect(await cluster.pass(2, [...many, cause('c')])).toEqual([SUMMARY]);
    expect(cluster.sent.at(-1).data.alert).toMatchObject({ id: summary.data.alert.id, count: 1_901 });
    expect(cluster.sent.at(-1).id).not.toBe(summary.id);
    expect(await cluster.pass(2, [...many, cause('c'), cause('d')])).toEqual([]);
    expect(await cluster.pass(6, [])).toHaveLength(102);
    expect(cluster.metrics.value('grevy_alerts_email_firing')).toBe(0);
  },
);

test('a cause that has grown tenfold fires again, also from the remains of an earlier outage', async () => {
  const cluster = new Cluster();
  for (const count of [1, 9, 10, 99, 150, 1, 150, 1]) {
    await cluster.pass(2, [cause('a', { count })]);
    await cluster.failOver();
  }
  await cluster.pass(60);
  await cluster.pass(2, [cause('a', { count: 20 })]);
  expect(cluster.sent.map(({ data }) => data.alert.count)).toEqual([1, 10, 150, 20]);
  expect(new Set(cluster.sent.map(({ data }) => data.alert.id)).size).toBe(1);
  expect(new Set(cluster.sent.map(({ id }) => id)).size).toBe(4);
});

const inOrder = (index: number, elementId = 'pay', count = 1) =>
  cause(`c${index}`, { subject: { processDefinitionId: 'order', elementId }, count });
const customers = (length: number) => Array.from({ length }, (_, index) => inOrder(index));
const AT_PAY = 'ops Alert: Incidents – order – pay';

test('many causes at one element are one alert, which hides neither another process nor an outage', async () => {
  const cluster = new Cluster();
  expect(await cluster.pass(9, customers(25))).toEqual([AT_PAY]);
  expect(cluster.sent[0].data.alert).toMatchObject({ count: 25, causes: 25 });
  const later = [cause('a'), inOrder(99, 'pay', 150)];
  expect(await cluster.pass(2, [...customers(25), ...later])).toEqual([AT_PAY, FIRING]);
  expect(await cluster.pass(9, [...customers(1), ...later])).toEqual([]);
  expect(await cluster.pass(9, later)).toEqual(['ops Cleared: Incidents – order – pay']);
});

test('causes that trickle in are folded from the fourth on, and the earlier alerts do not clear', async () => {
  const cluster = new Cluster();
  for (let count = 1; count <= 12; count++) await cluster.pass(2, customers(count));
  expect(cluster.sent.map(({ headline }) => `ops ${headline}`)).toEqual(Array(4).fill(AT_PAY));
});

test('an element whose causes come and go leaves alerts for the other elements', async () => {
  const cluster = new Cluster({ clearAfterMs: 0 });
  for (let index = 0; index < 25; index++) await cluster.pass(2, [inOrder(index)]);
  expect(await cluster.pass(2, [inOrder(99, 'ship')])).toContain('ops Alert: Incidents – order – ship');
});

test.each([2, 900])(
  'a process that has failed everywhere for %i minutes leaves alerts for the others',
  { tags: 'long' },
  async (minutes) => {
    const cluster = new Cluster();
    const many = Array.from({ length: 110 }, (_, index) => inOrder(index, `task${index}`));
    await cluster.pass(minutes, many);
    expect(await cluster.pass(2, [...many, cause('a')])).toEqual([FIRING]);
  },
);

test(
  'the alerts of thousands of tenants fit into the metadata of an exporter',
  { tags: 'long' },
  async () => {
    const cluster = new Cluster();
    cluster.reply = () => {
      throw new Error('down');
    };
    await cluster.pass(
      4,
      causes(5_000, (index) => `tenant${index}`),
    );
    expect(cluster.maxStoredBytes).toBeGreaterThan(0);
    expect(cluster.maxStoredBytes).toBeLessThan(512 * 1024);
  },
);

test('an alert that begins and ends during an outage of the channel is sent by the next leader', async () => {
  const cluster = new Cluster();
  const { reply } = cluster;
  cluster.reply = () => {
    throw new Error('down');
  };
  await cluster.pass(2, [cause('a')]);
  await cluster.pass(9, []);
  expect(cluster.blocked).toBe('down');
  await cluster.failOver();
  cluster.reply = reply;
  expect(await cluster.pass(1)).toEqual([FIRING, CLEARED]);
  expect(cluster.blocked).toBeUndefined();
});

test('a deferred recipient delays nobody else, and gets the messages in order', async () => {
  const cluster = new Cluster({ recipients: [{ address: 'ops' }, { address: 'ana' }], clearAfterMs: 0 });
  const { reply } = cluster;
  cluster.reply = (recipient) => ({ kind: recipient === 'ops' ? 'deferred' : 'sent' });
  expect(await cluster.pass(17, [cause('a')])).toEqual(['ana Alert: Incidents – a']);
  cluster.reply = reply;
  expect(await cluster.pass(30, [])).toEqual(['ana Cleared: Incidents – a', FIRING, CLEARED]);
});

test('the recipients of a tenant get only its alerts, and each address gets them once', async () => {
  const recipients = [
    { address: 'ops' },
    ...['ops', 'ana'].map((address) => ({ tenantId: 'north', address })),
  ];
  const conditions = [cause('a', { tenantId: 'North' }), cause('b', { tenantId: 'north' })];
  expect(await new Cluster({ recipients }).pass(2, conditions)).toEqual([
    FIRING,
    'ops Alert: Incidents – b',
    'ana Alert: Incidents – b',
  ]);
});

test('names and error messages stay text, and no error message is stored', async () => {
  const cluster = new Cluster();
  cluster.error.text = 'declined\n<!channel>';
  const subject = { processDefinitionId: 'a', processName: 'A\r\nBcc: x' };
  expect(await cluster.pass(2, [cause('a', { subject, incident: { key: '1' } })])).toEqual([
    'ops Alert: Incidents – A Bcc: x',
  ]);
  expect(JSON.stringify(WEBHOOK_FORMATS.slack(cluster.sent[0]))).toContain(
    'Error: declined &lt;!channel&gt;',
  );
  expect(Buffer.from(cluster.metadata).toString()).not.toContain('declined');
});

test('a restart of a broker raises no alert, and an unsent alert that 1.3 has stored is sent', async () => {
  const cluster = new Cluster({ kinds: ['server'] });
  const subject = { processDefinitionId: '', reason: 'BROKER_DOWN' };
  const down = [cause('a', { tenantId: '', subject, message: 'Broker 2 is down.', mayBeTransient: true })];
  expect(await cluster.pass(3, down)).toEqual([]);
  cluster.reply = () => ({ kind: 'deferred', reason: 'later' });
  await cluster.pass(2);
  const stored = JSON.parse(new TextDecoder().decode(cluster.metadata));
  cluster.metadata = Buffer.from(JSON.stringify({ ...stored, outbox: [], outboxSince1_3: stored.outbox }));
  await cluster.failOver();
  cluster.reply = () => ({ kind: 'sent' });
  await cluster.pass(10);
  expect(cluster.sent).toMatchObject([
    {
      headline: 'Alert: Server – Broker down',
      chatLines: ['The server needs attention.', 'Error: Broker 2 is down.'],
    },
  ]);
});
