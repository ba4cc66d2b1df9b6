// The rule by which a typed word finds a text.
import { expect, it } from 'vitest';
import { containsWords, otherSpellingsOf, spellingsRequestOf, wordsIn } from '../src/search/index.js';

it.each([
  ['Souza', 'Ana Souza – Taxi', true],
  ['taxi  ANA', 'Ana Souza – Taxi', true],
  ['souza, ana', 'Ana Souza – Taxi', true],
  ['ana hotel', 'Ana Souza – Taxi', false],
  ['*', 'Ana Souza – Taxi', false],
  ['MÜLLER', 'Jörg Mu\u0308ller', true],
  ['muller', 'Jörg Müller', true],
  ['mcdonald', 'McDonald', true],
  ['STRASSE', 'Hauptstraße', true],
  ['οδος', 'ΟΔΟΣΤΡΩΜΑ', true],
  ['иванов', 'ИВАНОВА', true],
  ['istanbul', 'İstanbul', true],
  ['大阪', '東京–大阪', true],
  ['michal soren dang', 'Michał Søren Đặng', true],
  ["o'brien", 'O’Brien', true],
  ['mueller', 'Müller', true],
  ['mueller', 'Mu\u0308ller', true],
  ['müller', 'Mueller', true],
  ['müller', 'Muller', true],
  ['soeren haakon', 'Søren Håkon', true],
  ['Ålborg', 'Aalborg', true],
  ['jääskeläinen', 'JAEAESKELAEINEN', true],
  ['jaaskelainen', 'Jääskeläinen', true],
  ['arguello', 'Argüello', true],
  ['nguyen', 'Nguyễn', true],
  ['yilmaz', 'Yılmaz', true],
  ['احمد', 'أَحْمَد', true],
  ['דוד', 'דָּוִד', true],
  ['ｽｽﾞｷ', 'スズキ', true],
  ['김', '김민준', true],
  ['शर्मा', 'राहुल शर्मा', true],
  ['muller', 'Mueller', false],
  ['mueller', 'Muller', false],
  ['michael', 'Michał', false],
  ['joe', 'John', false],
  ['samuel', 'Samuli', false],
  ['emit', 'Ümit', false],
  ['이', '임수정', false],
  ['スス', 'スズキ', false],
  ['सीमा', 'सोमा', false],
  ['0123456789', '01 23 45 67 89', true],
  ['030/123-456', '(030) 12 34.56', true],
  ['de89370400', 'DE89 3704 00', true],
  ['1ae2', '1A-E2', true],
  ['"+49 30"', '+4930123', true],
  ['0123', '01, 23', false],
  ['0123', '0 a 123', false],
  ['annalena', 'Anna Lena', false],
  ['a.c', 'abc', false],
  ['anne-marie', 'Anne Marie', true],
  ['anne-marie', 'Annemarie', true],
  ['annemarie', 'Anne‑Marie', true],
  ['"anne marie"', 'Anne-Marie', true],
  ['"st john"', 'St. John', true],
  ['obrien', 'O’Brien', true],
  ['o`brien', "O'Brien", true],
  ['anaeva', 'Ana-Eva', true],
  ['(müller)? «jörg»', 'Jörg Müller', true],
  ['smith & sons', 'Smith and Sons', true],
  ['&', 'Smith & Sons', true],
  ['&', 'Smith and Sons', false],
  ['c++', 'c', false],
  ['#a_17', 'A 17', true],
  ['1234', '1,234', true],
  ['\u202aאבי\u202c', 'אבי כהן', true],
  ['\u200e"van der"\u200e', 'der van', false],
  ['"אבי כהן" +4930', 'אבי\u200f כהן \u202a+49\u200e 30', true],
  ['schifffahrt', 'Schiff\u00adfahrt', true],
  ['"van der"', 'der van', false],
  ['"r&d"', 'Our R&D plan', true],
  ['"R&D"', 'Third card', false],
  ['"C#"', 'C course', false],
  ['"Müller, A."', 'Mueller,  A. B.', true],
  [`${'Å'.repeat(100)}x`, 'A'.repeat(300), false],
  [`${'aaä'.repeat(100)}x`, 'Å'.repeat(400), false],
])('finds "%s" in "%s": %s', (text, name, isFound) => {
  expect(containsWords(text)(name)).toBe(isFound);
});

it('finds each word in one of several texts, but none across two', () => {
  expect(['b 12', '12'].map((search) => containsWords(search)('a 1', '2 b', '012'))).toEqual([true, true]);
  expect(containsWords('12')('a 1', '2 b')).toBe(false);
});

it.each([
  ['Große Straße 1', 'strasse', 'Straße'],
  ['Große Straße 1', 'stras', 'Straß'],
  ['Jo\u0308rg Mu\u0308ller', 'mü', 'Mu\u0308'],
  ['😀 ﬁne Søren', 'soren', 'Søren'],
  ['Jörg Müller, Köln', 'mueller', 'Müller'],
  ['Joerg Mueller, Koeln', 'müller', 'Mueller'],
  ['Tel. (01) 23 45-67', '012345', '01) 23 45'],
  ['고객 김민준 님', '민준', '민준'],
])('marks the word in %s', (text, word, marked) => {
  expect(text.slice(...wordsIn(word)[0].spanIn(text))).toBe(marked);
});

it('names the IDs in other capitals, unless a process has the typed one', () => {
  const processes = ['invoice', 'INVOICE', 'invoice', 'payment'].map((id) => ({ processDefinitionId: id }));
  expect(otherSpellingsOf('Invoice', processes)).toEqual(['invoice', 'INVOICE']);
  expect(otherSpellingsOf('invoice', processes)).toEqual([]);
});

it('ignores an empty phrase, and finds no span in a text without the word', () => {
  expect(wordsIn('" " taxi').map((word) => [word.text, word.spanIn('Hotel')])).toEqual([['TAXI', undefined]]);
});

it.each([
  ['Order-2', { $like: '?????-2' }],
  ['2nd', undefined],
  ['order*', undefined],
])('searches other spellings of %s only if that can be the ID of a process', (typed, pattern) => {
  expect(spellingsRequestOf(typed)?.filter.processDefinitionId).toEqual(pattern);
});
