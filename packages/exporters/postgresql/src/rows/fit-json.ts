/** Changes JSON text as little as necessary so that PostgreSQL's type `jsonb` accepts it. */
import { MAX_FRACTION_DIGITS, MAX_INTEGER_DIGITS, MAX_JSON_CHARACTERS, MAX_JSON_DEPTH } from '../limits.js';

const HIGH_SURROGATE = String.raw`\\ud[89ab][0-9a-f]{2}`;
const LOW_SURROGATE = String.raw`\\ud[c-f][0-9a-f]{2}`;

/**
 * Captures the JSON escapes that PostgreSQL rejects: NUL and lone surrogates. Escaped backslashes and whole pairs are matched
 * too, so that their parts are not captured by mistake.
 */
const ESCAPES = new RegExp(
  String.raw`\\\\|${HIGH_SURROGATE}${LOW_SURROGATE}|(\\u0000|${HIGH_SURROGATE}|${LOW_SURROGATE})`,
  'gi',
);

/** JSON up to this length cannot be too deep, and cannot have an oversized number unless it matches `LONG_EXPONENT`. */
const HARMLESS_LENGTH = 2 * MAX_JSON_DEPTH;
const LONG_EXPONENT = /\d[eE][+-]?\d{4}/;

const NUMBER = /-?(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?/y;

/**
 * A quick check of whether `fitJson` might change a value in the text. It is only valid if no value in the text is longer than
 * `HARMLESS_LENGTH` characters.
 */
export function mayNeedFitting(text: string): boolean {
  return text.includes('\\u') || LONG_EXPONENT.test(text);
}

/** Replaces NUL and lone surrogates, which no string of PostgreSQL can have, with U+FFFD. */
export function fitEscapes(json: string): string {
  if (!json.includes('\\u')) return json;
  return json.replace(ESCAPES, (escape, rejected?: string) => (rejected === undefined ? escape : '\\ufffd'));
}

/**
 * Adapts JSON for `jsonb`: it replaces invalid escapes, and quotes numbers that exceed `numeric`.
 * @returns null for a value that is too deep or too long
 */
export function fitJson(json: string): string | null {
  if (json.length > MAX_JSON_CHARACTERS) return null;
  const text = fitEscapes(json);
  return text.length <= HARMLESS_LENGTH && !LONG_EXPONENT.test(text) ? text : fitStructure(text);
}

function fitStructure(json: string): string | null {
  let fitted = '';
  let copiedUntil = 0;
  let depth = 0;
  for (let at = 0; at < json.length; at += 1) {
    const character = json.charAt(at);
    if (character === '"') at = endOfString(json, at);
    else if (character === ']' || character === '}') depth -= 1;
    else if (character === '[' || character === '{') {
      depth += 1;
      if (depth > MAX_JSON_DEPTH) return null;
    } else if (character === '-' || (character >= '0' && character <= '9')) {
      NUMBER.lastIndex = at;
      const [number = character, integer = '', fraction = '', exponent = '0'] = NUMBER.exec(json) ?? [];
      const shift = Number(exponent);
      if (integer.length + shift > MAX_INTEGER_DIGITS || fraction.length - shift > MAX_FRACTION_DIGITS) {
        fitted += `${json.slice(copiedUntil, at)}"${number}"`;
        copiedUntil = at + number.length;
      }
      at += number.length - 1;
    }
  }
  return copiedUntil === 0 ? json : fitted + json.slice(copiedUntil);
}

/** The index of the closing quote. */
function endOfString(json: string, start: number): number {
  let at = start + 1;
  while (at < json.length && json[at] !== '"') at += json[at] === '\\' ? 2 : 1;
  return at;
}
