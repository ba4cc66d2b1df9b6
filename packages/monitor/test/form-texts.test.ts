// What forms say: patterns in words, and a German text for every text of form-js.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { patternMessage } from '../src/forms/pattern-message.js';
import { ENGLISH } from '../src/texts/english.js';
import { GERMAN } from '../src/texts/german.js';

it.each([
  ['^\\d{5}$', 'Enter 5 digits.'],
  ['^\\d\\d$', 'Enter 2 digits.'],
  ['^[0-9]+$', 'Use only digits.'],
  ['^[a-zA-Z0-9 _-]*$', 'Use only letters A–Z, digits, spaces, “_”, and “-”.'],
  ['^DE[0-9]{20}$', 'Enter “DE”, then 20 digits.'],
  ['^AA-[A-Z]{2,3}$', 'Enter “AA-”, then 2 to 3 capital letters A–Z.'],
  ['^\\+?\\d{6,}$', 'Enter optionally “+”, then at least 6 digits.'],
  ['^[A-F0-9]{8}$', 'Enter 8 characters (“A–F” and digits).'],
  ['^.{0,40}$', 'Enter up to 40 characters.'],
  ['[0-9]', 'The entry must contain 1 digit.'],
  ['^[a-z]{2,}$', 'Enter at least 2 small letters a–z.'],
  ['^\\d*-\\d-\\d$', 'Enter any number of digits, then “-”, then 1 digit, then “-”, then 1 digit.'],
  ['^aa?a$', 'Enter “a”, then optionally “a”, then “a”.'],
  ['^x{2}[xy][A-F]$', 'Enter 2 characters (“x”), then 1 character (“x” and “y”), then 1 character (“A–F”).'],
  ['^[0-9x]$', 'Enter 1 character (digits and “x”).'],
  ['^INV', 'The entry must begin with “INV”.'],
  ['\\.pdf$', 'The entry must end with “.pdf”.'],
  ['^\\d+\\$', 'The entry must begin with at least 1 digit, then “$”.'],
])('says what %s expects', (pattern, message) => {
  expect(patternMessage(pattern)).toBe(message);
});

it.each([
  '^(yes|no)$',
  '^a|b$',
  '^[^@]+$',
  '^(?=.*\\d).{8,}$',
  '^\\S+$',
  '^\\p{L}+$',
  '^$',
  '^\\d-\\d-\\d-\\d$',
])('has a plain sentence for %s', (pattern) => {
  expect(patternMessage(pattern)).toBe('This entry does not have the expected format.');
});

it('has a German text for everything that form-js translates', () => {
  const library = '../../../node_modules/@bpmn-io/form-js-viewer/dist/index.es.js';
  const calls = readFileSync(new URL(library, import.meta.url), 'utf8').matchAll(
    /(?<!\* .*)translate\((['"])(.+?)\1/g,
  );
  const missing = [...calls].map(([, , text]) => text).filter((text) => !(text in GERMAN.form.messages));
  expect(missing).toEqual(['Field must match pattern {value}.']);
});

it.each([
  [ENGLISH, /^(?!.*tasks)/, /tasks/],
  [GERMAN, /^(?!.*Aufgaben)/, /Aufgaben/],
])('tells one task from several, and leaves out an empty detail (%#)', (words, one, several) => {
  const { actions, inbox, reassign, requests, problems, missingPermission } = words;
  for (const textOf of [
    actions.changed,
    inbox.total,
    inbox.waitingForGroups,
    reassign.done,
    (count) => reassign.effect.USER('Ana', count),
    (count) => reassign.cannotOpen.USER('Ana', count),
  ])
    expect([textOf(1, '1'), textOf(2, '2')]).toEqual(
      [one, several].map((each) => expect.stringMatching(each)),
    );
  expect([1, 2].map(requests.steps).join()).toMatch(/step,.*steps$|Schritt,.*Schritte$/);
  expect(['', 'Late'].map(problems.denied).join()).toMatch(/\.,.*: Late$/);
  expect(missingPermission('BATCH', 'READ')).toMatch(/ BATCH\.$/);
  expect(problems.formMismatch("'iban' is wrong", ['iban'])).toContain('iban');
});

const functionsIn = (texts: object, path = '') =>
  Object.entries(texts).flatMap(([name, text]) => {
    if (typeof text === 'function') return [[path + name, text]];
    return typeof text === 'object' ? functionsIn(text, `${path}${name}.`) : [];
  });

it('has the same values in the English and the German sentence', () => {
  const values = ['«1»', '«2»', '«3»'];
  const german = new Map(functionsIn(GERMAN));
  // These take lists or numbers, and the other tests have them.
  const sentences = functionsIn(ENGLISH).filter(([path]) => !/pattern|formMismatch|\.steps$/i.test(path));
  const valuesIn = (sentence: string) => values.filter((value) => sentence.includes(value));
  for (const [path, textOf] of sentences) {
    expect(valuesIn(textOf(...values)), path).not.toEqual([]);
    expect(valuesIn(german.get(path)(...values)), path).toEqual(valuesIn(textOf(...values)));
  }
  expect(sentences.length).toBeGreaterThan(40);
});

it('names the fields of a form that the server has rejected in German, if it knows them', () => {
  expect(
    [['a', 'b'], []].map((fields) => /Prüfen Sie (.*?)\./.exec(GERMAN.problems.formMismatch('', fields))[1]),
  ).toEqual(['„a“, „b“', 'Ihre Eingaben']);
});
