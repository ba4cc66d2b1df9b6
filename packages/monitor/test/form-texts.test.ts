// What forms say: patterns in words, and a German text for every text of form-js.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { patternMessage } from '../src/forms/pattern-message.js';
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
  ['^INV', 'The entry must begin with “INV”.'],
  ['\\.pdf$', 'The entry must end with “.pdf”.'],
  ['^\\d+\\$', 'The entry must begin with at least 1 digit, then “$”.'],
])('says what %s expects', (pattern, message) => {
  expect(patternMessage(pattern)).toBe(message);
});

it.each(['^(yes|no)$', '^[^@]+$', '^(?=.*\\d).{8,}$', '^\\S+$', '^\\p{L}+$', '^$', '^\\d-\\d-\\d-\\d$'])(
  'has a plain sentence for %s',
  (pattern) => {
    expect(patternMessage(pattern)).toBe('This entry does not have the expected format.');
  },
);

it('has a German text for everything that form-js translates', () => {
  const library = '../../../node_modules/@bpmn-io/form-js-viewer/dist/index.es.js';
  const calls = readFileSync(new URL(library, import.meta.url), 'utf8').matchAll(
    /(?<!\* .*)translate\((['"])(.+?)\1/g,
  );
  const missing = [...calls].map(([, , text]) => text).filter((text) => !(text in GERMAN.form.messages));
  expect(missing).toEqual(['Field must match pattern {value}.']);
});
