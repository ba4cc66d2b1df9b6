// A service files its reason under the name of a masked field, and support can read it.
import { masksWith, patternOfMaskedNames } from '@grevy/protocol';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import {
  MAX_COMPARED_SENTENCE_VALUES,
  MAX_MASKED_WORD_LENGTH,
  MAX_SHOWN_SENTENCE_LENGTH,
} from '../src/limits.js';
import { repetitionsIn, splitAtSentences } from '../src/masking/error-sentences.js';
import { InstanceMasks } from '../src/masking/instance-masks.js';
import { MaskedNames } from '../src/masking/masked-names.js';
import { keyOf } from '../src/queries/result-rows.js';

const MASKS = masksWith(['iban', 'holder', 'amount'], ['amount']);
const VARIABLES = { payee: { iban: 'DE02120300000000202051', holder: 'Ann van Roth' }, amount: 4500 };
const errorWith = (body: object) => ({
  type: 'io.camunda.connector.api.error.ConnectorException',
  message: 'Bad Request',
  variables: { response: { body } },
});

/** The masks of an instance with this value in `error`, as a search reads them for a page of instances. */
function maskedWith(error: object, masks = MASKS) {
  const scenario = new Scenario();
  scenario.deploy('process pay\n start: startEvent\n send: serviceTask type=send\n f: start -> send');
  const keys = [{ error }, {}].map((more) =>
    keyOf(scenario.create('pay', JSON.stringify({ ...VARIABLES, ...more }))),
  );
  scenario.catchUp();
  // The names come to a broker as a pattern.
  const names = MaskedNames.ofPattern(patternOfMaskedNames(masks).source);
  const instances = new InstanceMasks(scenario.database, names);
  const [values] = Array.from(
    instances.readingAhead(keys, (key) => key),
    (key) => instances.valuesOf(key),
  );
  return { values, shown: JSON.parse(values.hideInJson(JSON.stringify(error), names)) };
}

tableTest([
  [{ errors: { Iban: ['The Iban field is not valid.'] } }],
  [{ iban: ['is invalid', 'is too short'] }],
  [{ errors: { iban: 'Invalid IBAN' } }],
  [
    { errors: { iban: ['DE02 1203 0000 0000 2020 51 is closed'] } },
    { errors: { iban: ['(hidden) is closed'] } },
  ],
  [
    { iban: ['de02-1203-0000-0000-2020-51 is not of ANN  VAN ROTH'] },
    { iban: ['(hidden) is not of (hidden)'] },
  ],
  [{ amount: ['4,500 is more than 1000'] }, { amount: ['(hidden) is more than 1000'] }],
  [
    { errors: { iban: [{ message: 'This field is wrong.', value: 'FR76 3000' }] } },
    { errors: { iban: [{ message: 'This field is wrong.', value: '(hidden)' }] } },
  ],
  [{ errors: { holder: ['Ann van Roth'] } }, { errors: { holder: ['(hidden)'] } }],
  [
    { iban: ['GB29 NWBK 6016'], holder: ['Bob Smith'] },
    { iban: '(hidden)', holder: '(hidden)' },
  ],
  [
    { errors: { iban: ['is invalid', 4711, true], holder: { name: 'Bob' } } },
    { errors: { iban: ['is invalid', '(hidden)', '(hidden)'], holder: '(hidden)' } },
  ],
  [{ existing: { holder: 'Bob van Dijk' } }, { existing: { holder: '(hidden)' } }],
])('shows the response %j', (body, expected = body) => {
  expect(maskedWith(errorWith(body)).shown).toEqual(errorWith(expected));
});

it('shows the sentence in the message of the incident too, without the value', () => {
  const body = { errors: { iban: ['DE02 1203 0000 0000 2020 51 is closed'] } };
  expect(maskedWith(errorWith(body)).values.hideIn(`400: ${JSON.stringify(body)}`)).toBe(
    '400: {"errors":{"iban":["(hidden) is closed"]}}',
  );
});

it(
  'hides a sentence in other variables, and in a response that is masked as a whole',
  { tags: 'long' },
  () => {
    const body = { errors: { iban: ['is not valid'] } };
    expect(maskedWith({ body }).shown).toEqual({ body: { errors: { iban: '(hidden)' } } });
    for (const name of ['response', 'body'])
      expect(JSON.stringify(maskedWith(errorWith(body), [name, 'iban']).shown)).not.toContain('valid');
  },
);

it.each([
  ['the longest one', { errors: { iban: 'is wrong'.padEnd(MAX_SHOWN_SENTENCE_LENGTH, '!') } }, 1],
  ['a longer one', { errors: { iban: 'is wrong'.padEnd(MAX_SHOWN_SENTENCE_LENGTH + 1, '!') } }, 0],
  ['one word', { errors: { iban: 'wrong' } }, 0],
  ['capitals', { errors: { iban: 'GB29 NWBK' } }, 0],
  ['a field that is not masked', { errors: { city: 'is wrong' } }, 0],
  ['a field behind the errors', { errors: [{}], other: { iban: 'is wrong' } }, 0],
  ['a masked name that sounds like errors', { ibanError: 'is wrong' }, 0],
  ['an object in a list', { iban: [{ name: 'ann van roth' }] }, 0],
])('tells a sentence from a value: %s', (_, body, count) => {
  expect(splitAtSentences(JSON.stringify({ body }), new MaskedNames(['iban*'])).sentences).toHaveLength(
    count,
  );
});

const SHORT = 'x'.repeat(MAX_MASKED_WORD_LENGTH);

it.each([
  [`a${SHORT} ${SHORT}a ${SHORT}`, [SHORT], `a${SHORT} ${SHORT}a (hidden)`],
  [`a${SHORT}ya`, [`${SHORT}y`], 'a(hidden)a'],
  ['Bo is not Ann van Roth!', ['van', 'Ann van Roth', 'Bo', '--'], '(hidden) is not (hidden)!'],
])('shows the sentence %j without %j as %j', (sentence, values, shown) => {
  const [{ sentence: pair }] = repetitionsIn([JSON.stringify(sentence)], [JSON.stringify(values)]);
  expect(JSON.parse(pair[1])).toBe(shown);
});

it('gives up if there is too much to compare', () => {
  expect(repetitionsIn(Array(MAX_COMPARED_SENTENCE_VALUES / 2 + 1), ['["a","b"]'])).toBeUndefined();
});

it('hides every sentence of an instance that has too much to compare', { tags: 'long' }, () => {
  const many = (prefix: string) =>
    Array.from({ length: Math.sqrt(MAX_COMPARED_SENTENCE_VALUES) + 1 }, (_, n) => `${prefix}${n}`);
  const { shown } = maskedWith(errorWith({ errors: { iban: many('is not ') }, holder: many('H') }));
  expect(shown).toEqual(errorWith({ errors: { iban: '(hidden)' }, holder: '(hidden)' }));
});

it('does not take a string that was cut off for a sentence', () => {
  expect(
    splitAtSentences('{"body":{"errors":{"iban":"is not DE02', new MaskedNames(['iban'])).sentences,
  ).toEqual([]);
});

it('hides the sentences of an error in a variable that is masked as a whole', () => {
  const { values } = maskedWith(errorWith({ errors: { iban: ['is not valid'] } }), ['error', 'iban']);
  expect(values.hideIn('400: is not valid')).toBe('400: (hidden)');
});
