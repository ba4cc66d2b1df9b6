import { expect, it } from 'vitest';
import { csvField, csvOf } from '../src/csv.js';

it.each([
  ['=HYPERLINK("x")', `"'=HYPERLINK(""x"")"`],
  ['  +1', `"'  +1"`],
  ['-1+1', `"'-1+1"`],
  ['@SUM(A1)', `"'@SUM(A1)"`],
  ['＝1', `"'＝1"`],
  ['a;=1', `"a;'=1"`],
  ['a\r\n =1', `"a\r\n' =1"`],
  ["'tis", `"''tis"`],
  ['山田, A-1', '"山田, A-1"'],
])('writes %j into a CSV file as text that a spreadsheet does not run', (text, field) => {
  expect(csvOf([[text, 7, null]])).toBe(`\uFEFF${field},7,\r\n`);
});

it.each([
  ...['2251799813685251', '007', '1.10', '1e5', '12E3', '1-2', '2026-12-24', '10:30 PM', 'MARCH1', '1 Dec'],
  ...['50%', '$5', '(5)', '1,5', '１２', 'TRUE', '#N/A', '#DIV/0!', '2026-12-24T10:00:00'],
])('keeps a spreadsheet from converting the string %j', (text) => {
  expect([csvField(text, 'spreadsheet'), csvField(text, 'raw')]).toEqual([`"'${text}"`, `"${text}"`]);
});

it.each(['A-10008', 'May', 'Step 2', 'E1', '2026-12-24T10:00:00.000Z', ''])(
  'adds nothing to the string %j',
  (text) => expect(csvField(text, 'spreadsheet')).toBe(`"${text}"`),
);

it.each([
  ['-12.5', '-12.5'],
  ['123456789012345', '123456789012345'],
  ['1000000000000000000', '1000000000000000000'],
  ['1.23456789012345E100', '1.23456789012345E100'],
  ['9007199254740993', `"'9007199254740993"`],
  ['-0.1234567890123456', `"'-0.1234567890123456"`],
  ['null', 'null'],
  ['"null"', '"null"'],
  ['"=1"', `"'=1"`],
  ['{"id":9007199254740993}', '"{""id"":9007199254740993}"'],
])('writes the JSON value %s as %s', (text, field) => {
  expect(csvField({ text }, 'spreadsheet')).toBe(field);
});

it('reads a long run of separators only once', () => {
  for (const run of ['\n', '; ', ' ', '"', '1'])
    expect(csvField(`a${run.repeat(300_000)}b`, 'spreadsheet')).not.toContain("'");
});
