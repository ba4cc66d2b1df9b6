// Where the value of a masked variable is recognized in another text.
import { expect, it } from 'vitest';
import { MaskedValues } from '../src/masking/masked-values.js';
import { MaskedNames } from '../src/masking/masked-names.js';

it.each([
  ['a string', ['"DE02 1203"'], 'No account DE02 1203.', 'No account (hidden).'],
  [
    'the parts of an object, but not its names',
    ['{"pin":4711,"word":"sesame"}'],
    'pin 4711, word sesame',
    'pin (hidden), word (hidden)',
  ],
  ['the beginning of a long value', ['"0123456789abcdefghijklmnop"'], "'0123456789abcdefgh…'", "'(hidden)…'"],
  [
    'a short beginning before an ellipsis',
    ['"DE02 1203 0000 0000"'],
    'DE02 12 or DE02 12…',
    'DE02 12 or (hidden)…',
  ],
  [
    'the beginning of a short value before an ellipsis',
    ['"Anna Roth"'],
    '"Closed by Anna…"',
    '"Closed by (hidden)…"',
  ],
  ['a value that was cut off', ['"0123456789abcdefghij'], 'x0123456789abcdefghij', 'x(hidden)'],
  [
    'a string with and without escapes',
    ['"say \\"friend\\""'],
    'say "friend" or say \\"friend\\"',
    '(hidden) or (hidden)',
  ],
  ['values that overlap', ['"abcdefgh"', '"efghijkl"'], '-abcdefghijkl-', '-(hidden)-'],
  ['a short value only as a word', ['123'], 'code 123 of job 91234', 'code (hidden) of job 91234'],
  ['no value that appears by chance', ['1', 'true', '""'], 'true for 1 job', 'true for 1 job'],
])('hides %s', (_, values, text, shown) => {
  expect(new MaskedValues(values).hideIn(text)).toBe(shown);
});

it('hides a value only outside of the independent texts', () => {
  const values = new MaskedValues(['["Lisbon","Conference in Lisboa"]'], () => ['Conference in Lisbon']);
  expect(values.hideIn('Lisbon: Conference in Lisbon, Lisbon')).toBe(
    '(hidden): Conference in Lisbon, (hidden)',
  );
});

it.each([
  ['a string', '"DE02 1203"', '"No account DE02 1203."', '"No account (hidden)."'],
  [
    'the strings and numbers of an object',
    '47110815',
    '{"code":"400","body":{"no":47110815,"text":"No \\"47110815\\"","n":1.50,"ok":false}}',
    '{"code":"400","body":{"no":"(hidden)","text":"No \\"(hidden)\\"","n":1.50,"ok":false}}',
  ],
  ['a string with escapes', '"Müller"', '["Not M\\u00fcller"]', '["Not (hidden)"]'],
  [
    'an object that has it as a name',
    '"DE0212"',
    '{"errors":{"DE0212":"closed"},"n":1}',
    '{"errors":"(hidden)","n":1}',
  ],
  ['no name that only begins like it', '"DE0212"', '{"DE09":1}', '{"DE09":1}'],
  ['no empty list', '[]', '{"a":[]}', '{"a":[]}'],
  [
    'a flag beside the part of an object',
    '{"key":"sesame","ill":false}',
    '["sesame",false,""]',
    '["(hidden)","(hidden)","(hidden)"]',
  ],
  ['no name that equals it by chance', '"code"', '{"code":1}', '{"code":1}'],
  [
    'a copy of a whole object',
    '{"key":"sesame","n":7}',
    '{"a":{"key":"sesame","n":7},"b":"other"}',
    '{"a":"(hidden)","b":"other"}',
  ],
  [
    'the short values of a changed object',
    '{"key":"sesame","n":7,"ill":true}',
    '{"key":"sesame","n":7,"ill":true,"b":"other"}',
    '{"key":"(hidden)","n":"(hidden)","ill":"(hidden)","b":"other"}',
  ],
  [
    'the end of a text that was cut off',
    '"DE02 1203"',
    '["DE02 1203","or DE02 1',
    '["(hidden)","or (hidden)',
  ],
])('hides a value in %s, and leaves the rest of the JSON', (_, value, json, shown) => {
  expect(new MaskedValues([value]).hideInJson(json, new MaskedNames(['pin']))).toBe(shown);
});

it('finds each of 30,000 values that have the same beginning', { tags: 'long' }, () => {
  const similar = Array.from({ length: 30_000 }, (_, index) => `https://example.com/accounts/${index}`);
  const shown = new MaskedValues([JSON.stringify(similar)]).hideIn(similar.join(' '));
  expect(shown).toBe(similar.map(() => '(hidden)').join(' '));
});

it.each([
  ['[{"a":{"PIN":[1,{"b":"]"}]},"n":9007199254740995}]', '[{"a":{"PIN":"(hidden)"},"n":9007199254740995}]'],
  ['{"p\\u0069n":true,"a":"pin"}', '{"p\\u0069n":"(hidden)","a":"pin"}'],
  ['{"a":1,"pin":{"b":"cut of', '{"a":1,"pin":"(hidden)"'],
])('hides only the masked field of %s', (json, shown) => {
  expect(new MaskedNames(['pin']).hideFieldsIn(json)).toBe(shown);
});
