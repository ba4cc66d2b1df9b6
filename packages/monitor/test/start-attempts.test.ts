// The idempotency keys of the pages' starts, and what the pages advise after a lost response.
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { rejected, renderHook, serve } from './mock-page.js';
import { expect, it } from 'vitest';
import { formatRejection } from '../src/format/rejections.js';
import { get, post, Rejection } from '../src/server/request.js';
import { startInstance } from '../src/server/start-attempts.js';
import { usePendingKey } from '../src/tasklist/drafts.js';
import { texts } from '../src/texts/texts.js';

const { unconfirmed, startedEarlier } = texts.start;
const RESPONSES = {
  started: () => ({ processInstanceKey: '7' }),
  lost: () => Promise.reject(new TypeError()),
  aborted: () => rejected(502),
  proxy: () => new Response('Unavailable', { status: 503 }),
  proxyTimeout: () => new Response('upstream request timeout', { status: 504 }),
  busy: () => rejected(503),
  invalid: () => rejected(400),
  changed: () => rejected(400, errorMessageOf('IDEMPOTENCY_KEY_REUSED', '7')),
};

// In the second column, equal digits stand for equal keys.
it.each([
  ['started started', '01', ['7', '7']],
  ['lost aborted proxy started started', '00004', [unconfirmed, unconfirmed, unconfirmed, '7', '7']],
  ['busy started', '00', ['No.', '7']],
  ['invalid lost invalid started', '0111', ['No.', unconfirmed, 'No.', '7']],
  ['lost changed started', '002', [unconfirmed, startedEarlier('7'), '7']],
])('given the responses %s, the keys are %s', async (script, pattern, outcomes) => {
  const responses = script.split(' ');
  const requests = serve(() => RESPONSES[responses.shift()]());
  const pending = { current: undefined };
  for (const outcome of outcomes)
    expect(await startInstance({}, pending).catch(({ message }) => message)).toBe(outcome);
  const keys = requests.map(({ headers }) => headers['idempotency-key']);
  expect(keys.map((key) => keys.indexOf(key)).join('')).toBe(pattern);
});

it('keeps the key of an unconfirmed start across a reload, for its person and form', async () => {
  const keyOf = async (...names) => (await renderHook(usePendingKey, ...names)).current;
  (await keyOf('ana', 'order')).current = 'key';
  expect([(await keyOf('ana', 'order')).current, (await keyOf('ben', 'order')).current]).toEqual([
    'key',
    undefined,
  ]);
  (await keyOf('ana', 'order')).current = undefined;
  expect((await keyOf('ana', 'order')).current).toBeUndefined();
});

it.each(['lost', 'aborted', 'proxy', 'proxyTimeout'])(
  'advises to check a change whose response is missing (%s)',
  async (name) => {
    serve(RESPONSES[name]);
    expect(await post('/signals/broadcast').catch(formatRejection)).toContain('Check before you repeat it.');
  },
);

it('takes the 503 of a proxy for a rejection of a query, which changes nothing', async () => {
  serve(RESPONSES.proxy);
  await expect(get('/topology')).rejects.toBeInstanceOf(Rejection);
});

it('accepts an empty response that claims to be JSON', async () => {
  serve(() => new Response('', { headers: { 'content-type': 'application/json' } }));
  expect(await post('/signals/broadcast')).toBe('');
});
