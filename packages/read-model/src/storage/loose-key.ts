/**
 * Returns SQL that normalizes a correlation key, in order to find keys that almost match. It ignores whitespace, quotes, the case
 * of ASCII letters, leading zeros and a trailing `.0`. Indexes contain this expression, so it must not change. Some
 * builds of SQLite also ignore the case of other letters (case-folding.ts).
 */
export function looseKey(column: string): string {
  const trimmed = `trim(${column}, char(9, 10, 13, 32, 34, 39, 160, 8203, 65279))`;
  return `ltrim(replace(lower(replace(replace(${trimmed}, ' ', ''), char(160), '')) || ' ', '.0 ', ' '), '0')`;
}
