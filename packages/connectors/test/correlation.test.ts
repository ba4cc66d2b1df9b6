// How an event is read by each version of a process, and what the engine gets of it (spec 34 §4.2).
import { describe, expect, it } from 'vitest';
import { ConnectorError } from '../src/errors.js';
import { deliver } from '../src/inbound/correlation.js';
import { conflictingElementOf, groupElements } from '../src/inbound/deduplication.js';
import { EventHistory } from '../src/inbound/event-history.js';
import { EventReader } from '../src/inbound/event-reader.js';
import { addressOf } from '../src/inbound/event-sources.js';
import { findWaiting, subscriptionFilterOf } from '../src/inbound/waiting-instances.js';
import { UsedSecrets } from '../src/secrets/used-secrets.js';
import { definitionOf, elementOf, gatewayError } from './inbound-mocks.js';

describe('reading an event', () => {
  const reader = new EventReader(new UsedSecrets({}, 'shop', () => undefined), false);
  const keyed = (properties = {}, fields = {}, version = 1) =>
    elementOf(version, { correlationKeyExpression: '=id', ...properties }, fields);
  const repetition = { messageId: 'mail', timeToLiveOfStartMs: 9 };

  it.each([
    [{}, 'catch', {}, {}],
    [{}, 'catch', { defaultTimeToLiveMs: 0 }, { timeToLive: 0 }],
    [{ synchronousResponse: 'true' }, 'catch', { repetition }, { messageId: 'mail' }],
    [
      { correlationKeyExpression: '' },
      'messageStart',
      { repetition },
      { correlationKey: '', messageId: 'mail', timeToLive: 9 },
    ],
    [
      { messageIdExpression: '=id', messageTtl: 'PT1S' },
      'messageStart',
      { repetition },
      { messageId: '7', timeToLive: 1000 },
    ],
    [
      { correlationKeyExpression: '=id + n' },
      'catch',
      { variables: { id: 100, n: 1 } },
      { correlationKey: '8' },
    ],
  ])('with %j at a %s and %j gives the message %j', (properties, kind, options, message) => {
    const element = keyed(
      { 'inbound.variableMapping': '={n: id}', ...properties },
      { kind, messageName: '="Pa" + "id"' },
    );
    expect(reader.read([element], { id: 7 }, { storedEvent: { id: 1 }, ...options })).toEqual([
      {
        element,
        variables: { n: 1 },
        isSynchronous: false,
        message: { name: 'Paid', correlationKey: '7', timeToLive: 3_600_000, ...message },
      },
    ]);
  });

  it.each([
    'activationCondition',
    'resultExpression',
    'correlationKeyExpression',
    'messageIdExpression',
    'messageTtl',
    'consumeUnmatchedEvents',
    'synchronousResponse',
  ])('bars an element whose %s is not valid', (name) => {
    expect(reader.read([keyed({ [name]: '=(' })], { id: 7 })).toMatchObject([
      { kind: 'barred', error: { code: 'INVALID_ELEMENT', message: expect.stringContaining(name) } },
    ]);
  });

  it.each([
    ['no message name', [keyed({}, { messageName: undefined })], ['barred']],
    ['a name that needs variables', [keyed({}, { messageName: '=x' })], ['barred']],
    ['a list as the key', [keyed({ correlationKeyExpression: '=[id]' })], ['failed']],
    ['a condition that is no boolean', [keyed({ 'inbound.activationCondition': '=id' })], ['unmatched']],
    ['two equal catch events', [keyed(), keyed()], [undefined, undefined]],
    [
      'one of two conditions',
      [
        keyed({ activationCondition: '=id = 7' }),
        keyed({ activationCondition: '=false', resultVariable: 'r' }),
      ],
      [undefined, 'unmatched'],
    ],
    ['two message names', [keyed(), keyed({}, { messageName: 'Other' })], ['failed', 'failed']],
    ['two results', [keyed(), keyed({ resultExpression: '={}' })], ['failed', 'failed']],
    ['a start event first', [keyed({}, { kind: 'messageStart' }), keyed()], ['failed', 'failed']],
    ['a start event last', [keyed(), keyed({}, { kind: 'messageStart' })], ['failed', 'failed']],
    ['two versions', [keyed(), keyed({ resultVariable: 'r' }, {}, 2)], [undefined, undefined]],
  ])('decides on %s', (_, elements, kinds) => {
    expect(reader.read(elements, { id: 7 }).map(({ kind }) => kind)).toEqual(kinds);
  });
});

describe('delivering an event', () => {
  const accepts = (
    version,
    { kind = 'catch', variables = {}, isSynchronous = false, properties = {}, ...message } = {},
  ) => ({
    element: elementOf(version, properties, { kind }),
    variables,
    isSynchronous,
    message:
      kind === 'noneStart' ? undefined : { name: 'Paid', correlationKey: 'a', timeToLive: 5, ...message },
  });
  const rejects = (version, kind, fields = {}) => ({
    element: elementOf(version, {}, fields),
    kind,
    error: new Error(`${kind} by ${version}`),
  });
  const waitsAt = (version, fields = {}) => ({
    processDefinitionKey: `${version}00`,
    elementId: 'paid',
    correlationKey: 'a',
    messageSubscriptionState: 'CREATED',
    ...fields,
  });

  async function delivered(verdicts, { waiting = [], running = 0, hasSender = false, errors = [] } = {}) {
    const sent = [];
    const post = async (path, body, timeoutMs) => {
      if (path.endsWith('/search'))
        return {
          items: waiting,
          page: { totalItems: path.startsWith('/process') ? running : waiting.length },
        };
      const error = errors[sent.push({ path, timeoutMs, ...body }) - 1];
      if (error) throw error;
      return { processInstanceKey: '9', variables: { done: true } };
    };
    try {
      const { element, correlation } = await deliver({ post }, verdicts, {
        latestDefinitionKey: '900',
        hasSender,
      });
      return { sent, correlation, result: `${correlation.outcome} for ${element.definition.version}` };
    } catch (error) {
      return { sent, result: error.code ?? error.message };
    }
  }
  const [OLD, NEW] = [{ waiting: [waitsAt(1)] }, { waiting: [waitsAt(2)] }];
  const twoKeys = [accepts(1), accepts(2, { correlationKey: 'b' })];
  const twoResponses = [accepts(1), accepts(2, { properties: { 'inbound.responseExpression': '=1' } })];
  const fails = (code, message?) => ({ errors: [gatewayError(code, message)] });

  it.each([
    [
      'the newest version consumes it',
      [rejects(1, 'failed'), rejects(2, 'consumed')],
      {},
      'dropped for 2',
      [],
    ],
    [
      'only one element consumes it',
      [rejects(1, 'consumed'), rejects(1, 'unmatched')],
      {},
      'unmatched by 1',
      [],
    ],
    ['an element fails', [rejects(1, 'unmatched'), rejects(1, 'failed')], {}, 'failed by 1', []],
    ['an element is down', [rejects(1, 'unmatched'), rejects(1, 'barred')], {}, 'barred by 1', []],
    [
      'another element of the version accepts it',
      [rejects(1, 'barred', { id: 'x' }), accepts(1)],
      { waiting: [waitsAt(1, { elementId: 'x' })] },
      'published for 1',
      ['a'],
    ],
    ['the waiting version bars it', [rejects(1, 'barred'), accepts(2)], OLD, 'barred by 1', []],
    ['the waiting version consumes it', [rejects(1, 'consumed'), accepts(2)], OLD, 'published for 2', ['a']],
    [
      'the waiting version does not match',
      [rejects(1, 'unmatched'), accepts(2)],
      OLD,
      'published for 2',
      ['a'],
    ],
    [
      'a sender can be told so',
      [rejects(1, 'unmatched'), accepts(2)],
      { ...OLD, hasSender: true },
      'unmatched by 1',
      [],
    ],
    [
      'it starts an instance',
      [rejects(1, 'barred'), accepts(2), accepts(3, { kind: 'messageStart' })],
      OLD,
      'published for 3',
      ['a'],
    ],
    [
      'a version in between bars it',
      [accepts(1), rejects(2, 'barred'), accepts(3)],
      {},
      'published for 3',
      ['a'],
    ],
    ['the newest bars it', [accepts(1), rejects(2, 'barred')], {}, 'barred by 2', []],
    ['an old instance waits', [accepts(1), rejects(2, 'barred')], OLD, 'published for 1', ['a']],
    [
      'an old instance is on its way',
      [accepts(1), rejects(2, 'barred')],
      { running: 1 },
      'published for 1',
      ['a'],
    ],
    ['the newest catch event fails', [accepts(1), rejects(2, 'failed')], {}, 'published for 1', ['a']],
    [
      'the newest start event fails',
      [accepts(1), rejects(2, 'failed', { kind: 'noneStart' })],
      {},
      'failed by 2',
      [],
    ],
    ['one of two keys is awaited', twoKeys, OLD, 'published for 1', ['a']],
    ['neither key is awaited', twoKeys, NEW, 'published for 2', ['b', 'a']],
    ['one of two messages finds nobody', twoKeys, fails('NOT_FOUND'), 'published for 1', ['b', 'a']],
    ['the engine is down', twoKeys, fails('UNAVAILABLE'), 'UNAVAILABLE', ['b']],
    ['nobody is found', [accepts(1)], fails('NOT_FOUND'), 'NOT_FOUND', ['a']],
    ['the responses differ', twoResponses, { ...OLD, hasSender: true }, 'published for 1', ['a']],
    ['nobody reads the response', twoResponses, OLD, 'published for 2', ['a']],
    [
      'the waiting version is synchronous',
      [accepts(1, { isSynchronous: true }), accepts(2)],
      OLD,
      'correlated for 1',
      ['a'],
    ],
    [
      'it also creates an instance',
      [accepts(2, { kind: 'noneStart' }), accepts(1)],
      {},
      'published for 1',
      ['a', 'instance'],
    ],
    [
      'it is awaited and creates an instance',
      [accepts(2, { kind: 'noneStart' }), accepts(1)],
      OLD,
      'published for 1',
      ['a', 'instance'],
    ],
    ['its ID is known', [accepts(1, { messageId: 'm' })], fails('ALREADY_EXISTS'), 'duplicate for 1', ['a']],
    [
      'it has an ID and fails',
      [accepts(1, { messageId: 'm' })],
      fails('INVALID_ARGUMENT'),
      'INVALID_ARGUMENT',
      ['a'],
    ],
    ['it has no ID', [accepts(1)], fails('ALREADY_EXISTS'), 'ALREADY_EXISTS', ['a']],
  ])('when %s', async (_, verdicts, given, expected, keys) => {
    const { result, sent } = await delivered(verdicts, given);
    expect([result, sent.map((each) => each.correlationKey ?? 'instance')]).toEqual([expected, keys]);
  });

  it('gives each version its own variables in one message, with the longest time to live', async () => {
    const { sent } = await delivered([
      rejects(1, 'consumed'),
      accepts(2, { variables: { old: 1 }, timeToLive: 8, messageId: 'm' }),
      accepts(3),
      accepts(3),
      accepts(4),
    ]);
    expect(sent).toEqual([
      {
        path: '/messages/publication',
        name: 'Paid',
        correlationKey: 'a',
        tenantId: 'shop',
        variables: {},
        messageId: 'm',
        timeToLive: 8,
        inbound: {
          latestDefinitionKey: '900',
          fingerprints: ['v4', 'v3'],
          variants: [{ fingerprints: ['v2'], variables: { old: 1 } }],
          excludedFingerprints: ['v1'],
        },
      },
    ]);
  });

  it('cannot be outdated once it is partly delivered', async () => {
    expect((await delivered(twoKeys)).sent.map(({ inbound }) => inbound.latestDefinitionKey)).toEqual([
      '900',
      undefined,
    ]);
  });

  it.each([
    [false, {}, {}],
    [
      true,
      { awaitCompletion: true, requestTimeout: 30_000, timeoutMs: 60_000 },
      { variables: { done: true } },
    ],
  ])('creates an instance (synchronous: %s)', async (isSynchronous, request, result) => {
    const { sent, correlation } = await delivered([accepts(1, { kind: 'noneStart', isSynchronous })]);
    expect(sent).toEqual([
      {
        path: '/process-instances',
        processDefinitionKey: '100',
        tenantId: 'shop',
        variables: {},
        ...request,
      },
    ]);
    expect(correlation).toEqual({ outcome: 'created', tenantId: 'shop', processInstanceKey: '9', ...result });
  });

  it('counts a correlated subscription only at an event that does not interrupt', async () => {
    const elements = [
      elementOf(1, {}, { isRepeating: true }),
      elementOf(2),
      elementOf(3, {}, { kind: 'messageStart' }),
    ];
    const filters = [];
    const items = [1, 2].map((version) => waitsAt(version, { messageSubscriptionState: 'CORRELATED' }));
    const isAwaited = await findWaiting(
      { post: (_, { filter }) => filters.push(filter) && { items } },
      elements,
      ['a', 'a'],
    );
    expect([...elements, { ...elements[0], id: 'other' }].map((each) => isAwaited(each))).toEqual([
      true,
      false,
      false,
      false,
    ]);
    expect(subscriptionFilterOf(elements[0]).messageSubscriptionState.$in).toContain('CORRELATED');
    expect(filters).toEqual([
      {
        processDefinitionKey: { $in: ['100', '200'] },
        correlationKey: { $in: ['a'] },
        messageSubscriptionState: { $in: ['CREATED', 'MIGRATED', 'CORRELATED'] },
      },
    ]);
  });
});

describe('sharing a listener', () => {
  const [KAFKA, EMAIL] = ['kafka', 'email'].map((name) => `io.camunda:connector-${name}-inbound:1`);
  const folder = (name: string) => ({ 'data.folderToListen': name });
  const [AUTO, MANUAL] = [
    { deduplicationMode: 'AUTO' },
    { deduplicationMode: 'MANUAL', deduplicationId: 'x' },
  ];
  const at = ([id, version], properties = {}, type = 'own') =>
    elementOf(Number(version), properties, { id, type });

  it.each([
    ['by element', [at('b1'), at('a1'), at('b2'), at('a2')], ['a2 a1', 'b2 b1']],
    [
      'after a renaming',
      [at('a1', { x: '1', y: '2', z: '' }), at('b2', { y: '2', x: '1', resultVariable: 'r' })],
      ['b2 a1'],
    ],
    ['not with other settings', [at('a1', { x: '1' }), at('a2')], ['a2', 'a1']],
    ['not across tenants', [at('a1'), { ...at('a2'), definition: definitionOf(2, 'other') }], ['a2', 'a1']],
    ['automatically', [at('a1', AUTO), at('b1', AUTO), at('c1', { ...AUTO, x: '1' })], ['a1 b1', 'c1']],
    ['by ID', [at('a1', { ...MANUAL, x: '1' }), at('b2', MANUAL)], ['b2 a1']],
    [
      'not by another ID',
      [at('a1', { ...MANUAL, deduplicationId: 'y', x: '1' }), at('b2', MANUAL)],
      ['b2', 'a1'],
    ],
    ['with a conflict', [at('a1', { ...MANUAL, x: '1' }), at('b1', MANUAL)], ['a1 b1 conflict']],
    ['for the default folder', [at('a1', {}, EMAIL), at('a2', folder('INBOX'), EMAIL)], ['a2 a1']],
    ['for the inbox in any case', [at('a1', {}, EMAIL), at('a2', folder('Inbox'), EMAIL)], ['a2 a1']],
    ['not for two folders', [at('a1', {}, EMAIL), at('a2', folder('Orders'), EMAIL)], ['a2', 'a1']],
    ['not across types', [at('a1', { x: '1' }, KAFKA), at('a2', {}, EMAIL)], ['a2', 'a1']],
    ['for one topic', [at('a1', { x: '1' }, KAFKA), at('b2', {}, KAFKA)], ['b2 a1']],
    [
      'not for two topics',
      [at('a1', { ...MANUAL, 'topic.topicName': 't' }, KAFKA), at('a2', MANUAL, KAFKA)],
      ['a2', 'a1'],
    ],
  ])('%s', (_, elements, expected) => {
    const namesOf = (group) =>
      group.map(({ id, definition }) => id + definition.version).join(' ') +
      (conflictingElementOf(group) ? ' conflict' : '');
    expect([...groupElements(elements).values()].map(namesOf)).toEqual(expected);
  });
});

it.each([
  ['http-polling', { url: 'https://ana:pw@shop.test/a?key=1' }, 'https://shop.test/a'],
  ['http-polling', { url: 'https://shop.test?user=ana@example.com&key=1' }, 'https://shop.test'],
  ['http-polling', { url: 'https://shop.test:8443?user=ana@example.com' }, 'https://shop.test:8443'],
  ['http-polling', { url: 'https://ana:open?sesame@shop.test/a' }, 'https://shop.test/a'],
  ['http-polling', { authenticationConfiguration: '=camunda.vars.env.erp' }, '=camunda.vars.env.erp'],
  ['slack-webhook', { 'inbound.context': '/paid' }, 'https://hooks.test/inbound/paid'],
  ['connector-kafka-inbound', { 'topic.topicName': 't', 'topic.bootstrapServers': 'k:1' }, 't at k:1'],
  [
    'connector-email-inbound',
    { 'authentication.username': 'ana', 'data.imapConfig.imapHost': 'm' },
    'INBOX of ana at m',
  ],
])('shows the address of %s', (type, properties, address) => {
  expect(addressOf({ type: `io.camunda:${type}:1`, properties }, 'https://hooks.test')).toBe(address);
});

describe('the history of events', () => {
  it.each([
    [gatewayError('NOT_FOUND'), 'FAILED', 'Nothing in the engine waits'],
    [gatewayError('UNAVAILABLE'), 'FAILED', '(UNAVAILABLE)'],
    [new ConnectorError('x', { code: '502' }), 'FAILED', 'status 502'],
    [new ConnectorError('x', { code: 'ACTIVATION_CONDITION_NOT_MET' }), 'REJECTED', 'activation condition'],
    [new Error('x'), 'FAILED', 'The log of the connectors'],
  ])('explains %s', (error, outcome, reason) => {
    const history = new EventHistory(() => undefined);
    history.failed(error);
    expect(history.events).toEqual([
      { outcome, reason: expect.stringContaining(reason), count: 1, date: expect.any(String) },
    ]);
  });

  it('keeps the last ten, and counts equal ones in a row', () => {
    const counted = [];
    const history = new EventHistory((outcome) => counted.push(outcome));
    for (const reason of 'abcdefggg') history.rejected(reason);
    for (const [version, outcome, processInstanceKey] of [
      [1, 'dropped'],
      [1, 'created'],
      [2, 'created'],
      [2, 'created', '5'],
    ])
      history.delivered({ element: elementOf(version), correlation: { outcome, processInstanceKey } });
    expect(history.events.map(({ count }) => count)).toEqual([1, 1, 1, 1, 3, 1, 1, 1, 1, 1]);
    expect(counted.slice(8)).toEqual(['REJECTED', 'DROPPED', 'CREATED', 'CREATED', 'CREATED']);
  });
});
