// The condition with which SQLite rules out values never loses a match of the rule for words.
// @module-tag long
import assert from 'node:assert/strict';
import { wordsIn } from '@grevy/api/search';
import { it, onTestFinished } from 'vitest';
import { hasWord } from '../src/search/word-match.js';
import { openDatabase } from '../src/storage/open-database.js';

const PIECES = ['a', 'aa', 'ä', 'å', 'e', 'ø', 'oe', 'ü', 'ue', 'ß', '1', ' ', '-', '\n', '"', '%', '\u200e'];
const pairs = PIECES.flatMap((one) => PIECES.map((other) => one + other));

it('finds exactly the strings that have the word', () => {
  const database = openDatabase(':memory:');
  onTestFinished(() => database.close());
  const texts = pairs.flatMap((pair) => [pair, `1${pair}1`, `a${pair}e`]);
  const stored = JSON.stringify(texts.map((text) => JSON.stringify(text)));
  for (const word of pairs.flatMap(wordsIn)) {
    const { sql, parameters } = hasWord({ value: 'value', whole: 'value', isCut: 'false' }, word, undefined);
    const rows = database.prepare(`SELECT key FROM json_each(?) WHERE ${sql}`).all(stored, ...parameters);
    assert.deepEqual(
      rows.map(({ key }) => texts[key]),
      texts.filter((text) => word.isIn(text)),
    );
  }
});
