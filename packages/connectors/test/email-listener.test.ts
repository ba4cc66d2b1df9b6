// Receiving e-mail, with a mock of the client's commands (https://imapflow.com). The end-to-end tests use Dovecot.
import { getEventListeners } from 'node:events';
import { ImapFlow } from 'imapflow';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventOfEmail } from '../src/inbound/email/email-event.js';
import { EMAIL_LISTENER } from '../src/inbound/email/email-listener.js';
import { ConnectorInputError, input } from '../src/index.js';
import { gatewayError, useVirtualTime } from './inbound-mocks.js';

afterEach(() => void vi.restoreAllMocks());

/** Reads a folder with the e-mails 9 and 10 twice. @param failure of the engine, for e-mail 9 */
async function listen(data: object, { failure, server, waitMs = 1, ...context } = {}) {
  const [steps, messageIds, stop] = [[], new Set(), new AbortController()];
  const [unseen, folders] = [new Set([10, 9]), new Set()];
  const settle = (step: string, uid: string) => steps.push(`${step} ${uid}`) && unseen.delete(Number(uid));
  const [events, reportProblem] = [[], vi.fn()];
  let rounds = 0;
  onTestFinished(() => stop.abort());
  const commands = {
    connect() {},
    close() {},
    logout: () => ++rounds === 2 && stop.abort(),
    list: () => [{ path: 'INBOX', delimiter: '|' }, { path: 'v1.0' }],
    mailboxOpen: (path) => ({ path, uidValidity: 1n }),
    mailboxCreate: (path) => folders.add(path),
    search: ({ seen, deleted }) => (seen === false && deleted === false ? [...unseen] : [1]),
    fetchOne: (uid) => ({ source: Buffer.from(`Subject: ${uid}\r\n\r\nHello`) }),
    messageFlagsAdd: (uid, [flag]) => settle(flag, uid),
    messageDelete: (uid) => settle('delete', uid),
    messageMove: (uid, path) => folders.has(path) && settle(path, uid),
    ...server,
  };
  for (const [name, command] of Object.entries(commands))
    vi.spyOn(ImapFlow.prototype, name).mockImplementation(async function (...args) {
      return command.apply(this, args);
    });
  const given = {
    authentication: { type: 'simple', username: 'ana', password: 'secret' },
    data: { imapConfig: { imapHost: 'mail.invalid' }, ...data },
  };
  await EMAIL_LISTENER.listen(undefined, {
    properties: { inputs: (shape) => input.object(shape)(given, ''), durationMs: () => waitMs },
    signal: stop.signal,
    network: { checkedAddress: () => 'checked.invalid' },
    elements: () => [{ kind: 'messageStart', definition: { version: 1 } }],
    reportProblem,
    history: { failed: ({ code }) => steps.push(code) },
    log: { warn: () => steps.push('warning'), debug: () => steps.push('note') },
    async correlateWith({ subject }, { repetition, storeDocuments }) {
      steps.push(`publish ${subject}`);
      messageIds.add(repetition.messageId);
      if (failure && subject === '9') throw failure;
      events.push(await storeDocuments());
    },
    ...context,
  }).catch(({ message }) => steps.push(message));
  expect(ImapFlow.prototype.close).toHaveBeenCalledTimes(ImapFlow.prototype.connect.mock.calls.length);
  expect(getEventListeners(stop.signal, 'abort')).toEqual([]);
  return { steps, events, reportProblem, messageIds: [...messageIds] };
}

it.each([
  ['READ', '\\Seen'],
  ['DELETE', 'delete'],
  ['MOVE', 'Done|2026'],
])(
  'applies %s to each e-mail after the engine has taken it, the oldest first',
  async (handlingStrategy, step) => {
    const { steps, reportProblem } = await listen({
      pollingConfig: { handlingStrategy, targetFolder: 'Done.2026' },
    });
    expect(steps).toEqual(['publish 9', `${step} 9`, 'publish 10', `${step} 10`]);
    expect(reportProblem.mock.calls).toEqual([[undefined], [undefined]]);
  },
);

it('gives each e-mail the same message ID as a second reader does', async () => {
  const { messageIds } = await listen({});
  expect(messageIds).toHaveLength(2);
  expect(await listen({})).toMatchObject({ messageIds });
});

const NEXT = ['publish 10', '\\Seen 10'];
it.each([
  [new ConnectorInputError('No'), ['warning', ...NEXT]],
  [new ConnectorInputError('No', { code: 'ACTIVATION_CONDITION_NOT_MET' }), ['note', ...NEXT]],
  [new ConnectorInputError('No', { code: 'INVALID_ELEMENT' }), ['note', ...NEXT]],
  [gatewayError('INVALID_ARGUMENT'), ['warning', ...NEXT]],
  [gatewayError('UNAVAILABLE', 'Down'), [expect.stringContaining('Down')]],
  [new Error('Down'), ['Down']],
])(
  'skips an e-mail that no element takes, but stops while the engine is down (%#)',
  async (failure, steps) => {
    expect((await listen({}, { failure })).steps).toEqual(['publish 9', ...steps]);
  },
);

it.each([
  ['has lost the e-mails', { fetchOne: (uid) => (uid === '9' ? undefined : {}) }, /^$/],
  [
    'has too large ones',
    { fetchOne: (_, { source }) => ({ source: { length: source.maxLength } }) },
    /^(RESULT_TOO_LARGE,warning,?){2}$/,
  ],
  ['rejects the search', { search: () => false }, /rejected the search/],
  ['rejects the flag', { messageFlagsAdd: () => false }, /^publish 9,.*rejected READ/],
  [
    'is down',
    {
      connect() {
        this.emit('error', new Error('Reset'));
        throw new Error('Refused');
      },
    },
    /opened: Refused$/,
  ],
  [
    'rejects the login',
    { connect: () => Promise.reject(Object.assign(new Error('No'), { responseText: 'Locked' })) },
    /opened: Locked$/,
  ],
])('copes with a server that %s', async (_, server, steps) => {
  expect((await listen({}, { server })).steps.join()).toMatch(steps);
});

it('also moves seen e-mails if it reads all, to a folder of exactly the given name', async () => {
  const data = {
    pollingConfigDiscriminator: 'allPollingConfig',
    pollingConfig: { handlingStrategy: 'MOVE', targetFolder: 'v1.0' },
  };
  const messageMove = vi.fn(() => true);
  await listen(data, { server: { messageMove, mailboxCreate: expect.fail } });
  expect(messageMove.mock.calls).toEqual(Array(2).fill(['1', 'v1.0', { uid: true }]));
});

describe('an e-mail with an attachment', () => {
  const headers = {
    From: 'Ana <ana@shop.test>',
    'Message-ID': '<1@shop.test>',
    'Content-Type': 'application/pdf; name=a.pdf',
  };
  const source = Buffer.from(
    [...Object.entries(headers).map((header) => header.join(': ')), '', 'PDF'].join('\r\n'),
  );
  const server = {
    fetchOne: (_, { internalDate }) => ({ source, internalDate: internalDate && new Date(1000) }),
  };
  const attachment = {
    content: new TextEncoder().encode('PDF\n'),
    contentType: 'application/pdf',
    fileName: 'a.pdf',
  };

  it('becomes an event, whose documents have the same IDs for a second reader', async () => {
    const given = { server, documents: { create: async (document) => document } };
    const { events } = await listen({}, given);
    expect(events[0]).toEqual({
      messageId: '<1@shop.test>',
      fromAddress: 'ana@shop.test',
      subject: null,
      size: source.length,
      plainTextBody: null,
      htmlBody: null,
      headers: Object.entries(headers).map(([key, value]) => ({ key, value })),
      attachments: [{ ...attachment, documentId: expect.stringMatching(/[^\da-f][\da-f]{32}$/) }],
      receivedDateTime: '1970-01-01T00:00:01.000Z',
    });
    expect(events[1]).not.toEqual(events[0]);
    expect((await listen({}, given)).events).toEqual(events);
  });

  it('is not published if its attachment cannot be stored', async () => {
    const create = () => Promise.reject(gatewayError('UNAVAILABLE'));
    expect((await listen({}, { server, documents: { create } })).events).toEqual([]);
  });

  it('needs neither a sender nor a file name', async () => {
    const { event } = await eventOfEmail({
      source: Buffer.from('Content-Type: image/png\r\n\r\nPNG'),
      receivedAt: new Date(0),
    });
    expect(event).toMatchObject({
      messageId: null,
      fromAddress: null,
      attachments: [{ metadata: { fileName: 'attachment' } }],
    });
  });
});

it.each([
  [{}, { port: 993, secure: true }],
  [{ imapPort: 143 }, { secure: false, doSTARTTLS: true }],
  [{ imapCryptographicProtocol: 'SSL', imapPort: 143 }, { secure: true }],
  [{ imapCryptographicProtocol: 'NONE' }, { port: 143, secure: false, doSTARTTLS: false }],
])('connects with %j to the checked address', async (config, options) => {
  await listen({ imapConfig: { imapHost: 'mail.invalid', ...config } });
  expect(ImapFlow.prototype.connect.mock.contexts[0].options).toMatchObject({
    host: 'checked.invalid',
    servername: 'mail.invalid',
    logger: false,
    disableAutoIdle: true,
    ...options,
  });
});

it.each([
  { pollingConfigDiscriminator: 'allPollingConfig' },
  { pollingConfig: { handlingStrategy: 'MOVE', targetFolder: 'inbox' } },
  { pollingConfig: { handlingStrategy: 'MOVE' } },
])('refuses %j, which would find an e-mail in every round', async (data) => {
  expect((await listen(data)).steps).toEqual([expect.stringMatching(/DELETE or MOVE|another folder/)]);
});

it('refuses a none start event', async () => {
  const elements = () => [{ kind: 'messageStart' }, { kind: 'noneStart' }];
  expect((await listen({}, { elements })).steps).toEqual([
    expect.stringContaining('needs a message start event'),
  ]);
});

it('reads the folder every 20 s by default, and never without a pause', async () => {
  const advance = useVirtualTime();
  const endedAt = listen({}, { waitMs: null, server: { search: () => [] } }).then(() => performance.now());
  await advance(30_000);
  expect(await endedAt).toBe(20_000);
  expect((await listen({}, { waitMs: 0 })).steps).toEqual([expect.stringContaining('longer than 0')]);
});

it('publishes no further e-mail once it is stopped', async () => {
  const stop = new AbortController();
  expect((await listen({}, { signal: stop.signal, correlateWith: () => stop.abort() })).steps).toEqual([
    '\\Seen 9',
  ]);
});
