/** Matches the patterns of `$like`, in which `*` matches any characters, `?` matches one character, and `\` escapes. */
import { like } from '@grevy/api/compared-values';
import { MAX_GLOB_STEPS, MAX_KEPT_VALUE_MATCHES, MAX_PREFILTER_LENGTH } from '../limits.js';
import { checkInterruption, SAMPLE_INTERRUPTION } from '../storage/interruption.js';
import type { Database } from '../storage/sqlite.js';
import type { Condition } from './field.js';

/**
 * Returns the SQL condition that a value matches a pattern. SQLite's GLOB cannot be interrupted, and its time may grow with the
 * length of the value times that of the pattern. Long values are therefore matched by the function `isLike` instead.
 * @param value an SQL expression without parameters
 */
export function patternCondition(value: string, pattern: string): Condition {
  const [start = ''] = /^(?:\\.|[^*])*\*?/s.exec(pattern) ?? [];
  // A pattern with no `*` before its end is matched in linear time, and SQLite can look it up in an index.
  if (start === pattern) return { sql: `${value} GLOB ?`, parameters: [globOf(pattern)] };
  const isShort = `${SAMPLE_INTERRUPTION} AND octet_length(${value}) <= ?`;
  return {
    sql: `(${value} GLOB ? AND iif(${isShort}, ${value} GLOB ?, isLike(${value}, ?)))`,
    parameters: [globOf(start), MAX_GLOB_STEPS / pattern.length, globOf(pattern), pattern],
  };
}

/** Registers the SQL function `isLike(value, pattern)` on a connection. */
export function addPatternMatching(database: Database): void {
  const tests = new Map<string, (text: string) => boolean>();
  database.function('isLike', (value, pattern) => {
    if (value === null) return null;
    const test = tests.get(String(pattern)) ?? interruptibleLike(String(pattern));
    if (tests.size >= MAX_KEPT_VALUE_MATCHES) tests.clear();
    tests.set(String(pattern), test);
    return test(String(value)) ? 1 : 0;
  });
}

export function interruptibleLike(pattern: string): (text: string) => boolean {
  return like(pattern, () => checkInterruption());
}

/**
 * Returns a cheap prefilter: the SQL value must contain the first characters of `text`. The whole text is not used, because the
 * time of `instr` can grow with the product of both lengths.
 */
export function mayContain(value: string, text: string): Condition {
  return { sql: `instr(${value}, ?) > 0`, parameters: [prefilterOf(text)] };
}

/** Returns the first characters of a text, without half of a surrogate pair at their end. */
export function prefilterOf(text: string): string {
  return text.slice(0, MAX_PREFILTER_LENGTH).replace(/[\ud800-\udbff]$/, '');
}

/** Converts a pattern for SQLite's GLOB, which has no escape character, so character sets are used instead. */
function globOf(pattern: string): string {
  return pattern.replace(/\\(.)|\[/gs, (match, escaped: string | undefined) => {
    const character = escaped ?? match;
    return '*?['.includes(character) ? `[${character}]` : character;
  });
}
