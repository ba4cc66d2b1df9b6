/**
 * The pattern of a field is a regular expression of JavaScript, whose matcher cannot be interrupted. So the pattern is
 * translated for FEEL's matcher, which has a budget and the dialect of Java.
 */
import type { FormBudget } from './form-budget.js';

/** Splits a pattern into tokens. The first group captures syntax; every other token matches one UTF-16 unit. */
const TOKEN =
  /(\(\?<[\w$]+>|\\k<[\w$]+>|\(\?<?[:=!]|\{\d+(?:,\d*)?\}|\\[1-9bB]|[\w()|*+?^$])|\[(?:\\.|[^\\\]])*\]|\\(?:u[\dA-Fa-f]{4}|x[\dA-Fa-f]{2}|c[A-Za-z]|0[0-7]{0,2}|.)|./gs;

/**
 * The Java equivalents of JavaScript's `$`, `\b` and `\B`. They need translating, because Java's `$` also matches before a final
 * line break, and its word boundaries count the letters of all scripts.
 */
const ASSERTIONS: ReadonlyMap<string, string> = new Map([
  ['$', String.raw`\z`],
  [String.raw`\b`, String.raw`(?:(?<=\w)(?!\w)|(?<!\w)(?=\w))`],
  [String.raw`\B`, String.raw`(?:(?<=\w)(?=\w)|(?<!\w)(?!\w))`],
]);

const UNITS = 0x10000;
const FIRST_SURROGATE = 0xd800;
let everyUnit: string | undefined;

/** Translates a JavaScript pattern to Java's dialect. Returns null if the pattern is invalid. */
export function javaPatternOf(pattern: string, budget: FormBudget): string | null {
  budget.spend('field', pattern.length);
  try {
    return new RegExp(pattern).source.replace(TOKEN, (token, syntax: string | undefined) => {
      if (syntax === undefined) return characterClassOf(token, budget);
      // `_` and `$` in group names are replaced, because Java allows only letters and digits there.
      return ASSERTIONS.get(token) ?? (token.endsWith('>') ? token.replace(/[_$]/g, 'X0') : token);
    });
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

export function textForPattern(text: string, budget: FormBudget): string {
  return text.replace(/[\ud800-\uffff]/g, (unit) => {
    budget.spend('value');
    return String.fromCodePoint(codePointOf(unit.charCodeAt(0)));
  });
}

/**
 * Translates a token to a character class by running it over every UTF-16 unit, so that escapes and classes need not be parsed.
 */
function characterClassOf(token: string, budget: FormBudget): string {
  budget.spend('characterClass');
  everyUnit ??= Array.from({ length: UNITS }, (_, unit) => String.fromCharCode(unit)).join('');
  const escaped = (unit: number): string => `\\x{${codePointOf(unit).toString(16)}}`;
  const ranges = [...everyUnit.matchAll(new RegExp(`${token}+`, 'g'))].map(({ index, 0: { length } }) =>
    length === 1 ? escaped(index) : `${escaped(index)}-${escaped(index + length - 1)}`,
  );
  return ranges.length === 0 ? String.raw`[^\s\S]` : `[${ranges.join('')}]`;
}

/**
 * Maps a UTF-16 unit to a code point, keeping the order. JavaScript matches the halves of a surrogate pair separately, so each
 * half becomes a code point of its own.
 */
function codePointOf(unit: number): number {
  return unit < FIRST_SURROGATE ? unit : unit + UNITS;
}
