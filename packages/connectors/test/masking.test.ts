// Which values count as credentials, and in which forms they are masked (ADR 157).
import { expect, it, vi } from 'vitest';
import { RecentCache } from '../src/recent-cache.js';
import { CredentialMask } from '../src/secrets/credential-mask.js';
import { ErrorMask, maskingWarning } from '../src/secrets/secret-mask.js';
import { UsedSecrets } from '../src/secrets/used-secrets.js';

const [SECRET, GENERATED] = ['s-1', 'f3a9c0d17be24c55'];
const basic = (login: string) => ({ Authorization: `Basic ${btoa(login)}` });

it.each([
  [{ secrets: { A_TOKEN: 't-4711', B_TOKEN: 'word', C_TOKEN: 'https://shop.test' } }, ['t-4711']],
  [{ inputs: { key: [SECRET] } }, [SECRET]],
  [{ inputs: { token: `${SECRET} ` } }, [SECRET]],
  [{ inputs: { token: `a${SECRET} ${SECRET}b user=${SECRET}`, note: `key=${SECRET}` } }, []],
  [{ inputs: { note: `Bearer ${SECRET}` } }, [SECRET]],
  [
    {
      secrets: { A: 'pem', B: '7' },
      inputs: {
        token: { 'camunda.function.type': 'createGithubAppInstallationToken', params: ['pem', '7'] },
      },
    },
    ['pem'],
  ],
  [{ inputs: { body: { params: [], password: SECRET } } }, [SECRET]],
  [{ secrets: { A: 'true', B: 'null' }, inputs: { token: [true, null] } }, []],
  [
    { secrets: { A: GENERATED, B: SECRET }, inputs: { clientId: GENERATED, a: SECRET, b: `${GENERATED}0` } },
    [],
  ],
  [{ secrets: { A: GENERATED }, inputs: { a: GENERATED }, declared: [] }, []],
  [
    { secrets: { A: '/?sig=1', B: SECRET }, url: 'https://ann:p%20w@shop.test/?sig=1&key=2' },
    ['p w', 'ann:p w', '1'],
  ],
  [{ headers: { Cookie: `a=${SECRET}` } }, [SECRET]],
  [{ inputs: { authorization: 'Bearer t' }, headers: { Authorization: 'Bearer t' } }, []],
  [{ inputs: { note: 't' }, headers: { Authorization: 'Bearer t' } }, ['t']],
  [{ inputs: { password: 'pw' }, headers: basic('ann:pw') }, []],
  [{ inputs: { password: 'pw' }, headers: basic(`${SECRET}:pw`) }, [`${SECRET}:pw`]],
])(
  'finds in %j the credentials %j',
  ({ secrets = { A: SECRET }, declared, inputs = {}, url = 'https://shop.test', headers = {} }, found) => {
    const used = new UsedSecrets({}, 'shop', () => undefined);
    used.credentials.declare(declared);
    for (const secret of Object.entries(secrets)) used.note(...secret);
    for (const field of Object.entries(inputs)) used.credentials.inInput(...field);
    used.credentials.inRequest(new URL(url), Object.entries(headers));
    expect([...used.resultMask.all]).toEqual(found);
  },
);

it('masks a declared credential from a variable in errors, and limits its length', () => {
  const { credentials, mask } = new UsedSecrets({}, 'shop', () => undefined);
  credentials.declare(['code']);
  credentials.inInput('code', 'hush');
  expect(mask.text('is hush')).toBe('is ***');
  credentials.inInput('code', 'a'.repeat(32_768));
  expect(() => credentials.inInput('code', 'a'.repeat(32_769))).toThrow('MAX_CREDENTIAL_CHARACTERS');
});

it('keeps a password in results that is also a user name, unless it stands out', () => {
  const { credentials, mask, resultMask } = new UsedSecrets({}, 'shop', () => undefined);
  credentials.inInput('user', ['ann', 'ann-1']);
  credentials.inRequest(new URL('https://bob:bob@shop.test'), []);
  for (const password of ['ann', 'ann-1']) mask.add(password);
  expect(resultMask.value(['ann', 'bob', 'ann-1'])).toEqual(['ann', 'bob', '***']);
});

it.each([
  [[' '], '', ''],
  [['a-1'], 'is a-1 or YS0x', 'is a-1 or YS0x'],
  [['a-12'], 'is a-12', 'is ***', 'is ***'],
  [['word'], ['a word, d29yZA==', 'd29yZA=='], ['a word, d29yZA==', '***'], ['a ***, ***', '***']],
  [['a-34567890'], 'xa-34567890', 'xa-34567890', 'x***'],
  [['abcdefghijk'], 'xabcdefghijk', 'x***'],
  [['a-12', 'a-12-34'], 'is a-12-34', 'is ***'],
  [['a/b "ä'], 'a\\/b+\\"\\u00E4, a%252fb%20%22%C3%A4, a/b "Ã¤', '***, ***, ***'],
  [['???>>>'], ['Pz8/Pj4+', 'Pz8_Pj4-'], ['***', '***']],
  // The characters that have bits of a neighbour stay.
  [
    ['sesame-123'],
    ['', 'x', 'xy'].map((before) => btoa(`${before}sesame-123!`)),
    ['', 'x', 'xy'].map((before) => btoa(`${before}sesame-123!`)),
    ['***yE=', 'eH***Mh', 'eHl***IQ=='],
  ],
  [
    ['1234', '123'],
    [1234, 123, 5678],
    [1234, 123, 5678],
    ['***', 123, 5678],
  ],
  [['hush', 'on'], { hush: 'only' }, { hush: 'only' }, { '***': 'only' }],
  [['on'], 'on', '***'],
  [['9007199254740993'], [9007199254740993n], ['***']],
  [['true', 'null'], { pin: [true, null, 1] }, { pin: [true, null, 1] }],
])('masks %j in results and errors', (credentials, value, inResults, inErrors = inResults) => {
  const onMasked = vi.fn();
  const mask = new CredentialMask(onMasked);
  for (const credential of credentials) mask.add(credential);
  expect([mask.value(value), new ErrorMask(mask).value(value)]).toEqual([inResults, inErrors]);
  expect(onMasked).toHaveBeenCalledTimes(String(inResults).includes('***') ? 1 : 0);
});

it('masks the 100 credentials that were used last', () => {
  const onMasked = vi.fn();
  const mask = new CredentialMask(onMasked);
  expect([mask.text('is a-12'), onMasked.mock.calls]).toEqual(['is a-12', []]);
  mask.add('a-12');
  expect([mask.text('is a-12'), onMasked.mock.calls]).toEqual(['is ***', [[]]]);
  const later = Array.from({ length: 99 }, (_, at) => `t-${at}`);
  for (const credential of ['dropped', 'a-12', ...later]) mask.add(credential);
  expect([...mask.all]).toEqual(['a-12', ...later]);
});

it('warns of the first masking, the tenth and the hundredth', () => {
  const counts = [];
  const onMasked = maskingWarning({ warn: (line) => counts.push(/\d+/.exec(line)?.[0]) }, 'an event');
  for (let count = 0; count < 100; count++) onMasked();
  expect(counts).toEqual([undefined, '10', '100']);
});

it('caches the values that were used last', () => {
  const cache = new RecentCache(2);
  for (const [at, key] of [...'abac'].entries()) cache.obtain(key, () => key + at);
  expect([...cache.values()]).toEqual(['a0', 'c3']);
});

it.each(['&amp;Lm4&lt;&uuml;', '&#38;Lm4&#x3C;&#252;', '&#x26;Lm4&#060;ü'])(
  'finds a secret that an HTML page quotes with %s',
  (escaped) => {
    const mask = new ErrorMask();
    mask.add('tok_Zq8x&Lm4<üYw9');
    expect(mask.text(`<p>Bad key tok_Zq8x${escaped}Yw9</p>`)).toBe('<p>Bad key ***</p>');
  },
);
