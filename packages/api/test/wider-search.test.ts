// The term contains:, and the lines that are widened to it.
import { expect, it } from 'vitest';
import {
  INSTANCE_TERMS,
  instanceSearchOf,
  lineOf,
  selectionOf,
  widerSearch,
  wordsIn,
} from '../src/search/index.js';

it.each([
  ['ana souza state:any', ['ANA', 'SOUZA']],
  ['Müller, Jörg', ['MÜLLER', 'JÖRG']],
  ['anywhere:*Müller*', ['MÜLLER']],
  ['"Jörg Müller" köln', ['JÖRG MÜLLER', 'KÖLN']],
  ['„Jörg Müller“', ['JÖRG MÜLLER']],
  ['"5* \\"Ritz\\""', ['"5* "RITZ""']],
  ['12" pipe', ['12"', 'PIPE']],
  ['3*4 50% a_b', ['3*4', '50%', 'A_B']],
  ['2251799813685251', ['2251799813685251']],
  ...['*', '""', '{"a":1}', 'var.name=Ana', 'key:2251799813685251', 'case:ana'].map((line) => [
    line,
    undefined,
  ]),
])('widens %s to the words %j', (line, words) => {
  const wider = widerSearch([line]);
  expect(wider && wordsIn(instanceSearchOf([lineOf(wider)]).contains).map(({ text }) => text)).toEqual(words);
});

it('selects nothing for a change', () => {
  expect(() => selectionOf(['contains:ana'], INSTANCE_TERMS)).toThrow(
    'contains: cannot select what is changed',
  );
});

it('still compares a variable with the name contains', () => {
  expect(instanceSearchOf(['contains=true'])).toEqual(instanceSearchOf(['var.contains=true']));
});
