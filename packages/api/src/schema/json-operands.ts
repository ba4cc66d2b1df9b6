/**
 * The values of variables are compared as JSON text. An operand that is not valid JSON is treated as a string, because it would
 * otherwise equal nothing and `$neq` would match everything.
 */
import { jsonString } from '@grevy/protocol';
import { wholeJson } from '@grevy/protocol/canonical-json';
import { like } from './compared-values.js';
import { content } from './scalars.js';
import type { Schema } from './schema.js';

export const jsonOperand: Schema<string> = {
  ...content,
  read(json, place) {
    const text = content.read(json, place);
    if (text === undefined || wholeJson(text) !== undefined) return text;
    if (!place.selectsTargets || !/^\s*["'[{\p{Pi}\u201e]/u.test(text)) return jsonString(text);
    return place.invalid(
      `The operand at [${place.path}] begins like JSON, but is malformed; write a string in double quotes, as in "\\"paid\\""`,
    );
  },
};

/**
 * Returns the `$like` pattern for a JSON value. A pattern that cannot match any JSON text is quoted, so that it matches the
 * content of a string.
 */
export function jsonPattern(pattern: string): string {
  if (mayMatchJson(pattern)) return pattern;
  const escaped = pattern.replace(/\\(["\\])|["\p{Cc}]/gu, (match, character: string | undefined) =>
    jsonString(character ?? match)
      .slice(1, -1)
      .replaceAll('\\', '\\\\'),
  );
  return `"${escaped}"`;
}

function mayMatchJson(pattern: string): boolean {
  const hasDelimiters = /^(?:[*?]|\\?["[{])/.test(pattern) && /["\]}*?]$/.test(pattern);
  const mayBeNumber = /[*?]/.test(pattern) && /^(?!E)[\d.E*?-]+$/.test(pattern) && !/[\d.]-/.test(pattern);
  return (
    hasDelimiters ||
    mayBeNumber ||
    wholeJson(pattern) !== undefined ||
    ['true', 'false', 'null'].some(like(pattern))
  );
}
