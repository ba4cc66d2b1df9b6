/** Values as text: `string()`, and the form used inside lists, contexts and messages. */
import { STEPS } from '../costs.js';
import { spend } from '../meter.js';
import { isTemporal } from '../temporal/temporal.js';
import { joinTexts } from './join-texts.js';
import { FeelContext, FeelFunction, type FeelRange, type FeelValue, isList, isNumber } from './value.js';
import { deeper } from './depth.js';
import { FeelError } from './error.js';

type Quoting = 'quoted' | 'as in messages';

/**
 * Implements `string(value)`. Null gives null and a string is unchanged, whereas strings inside a list or context are quoted.
 * @throws LimitExceeded for values that are nested too deep or too long
 */
export function feelString(value: FeelValue): string | null {
  if (value === null || typeof value === 'string') return value;
  return write(value, 'quoted', 0);
}

/** Formats a value as `string()` formats an item of a list: a string is quoted, but not escaped. */
export function quotedText(value: FeelValue): string {
  return write(value, 'quoted', 0);
}

/**
 * Formats a value for a warning or an error message. Strings are quoted but not escaped. Strings inside a FEEL context that came
 * from a variable are not quoted.
 */
export function textOf(value: FeelValue): string {
  return write(value, 'as in messages', 0);
}

function write(value: FeelValue, quoting: Quoting, depth: number): string {
  if (isTemporal(value)) spend(STEPS.temporal);
  if (value instanceof FeelFunction) spend(value.parameters.length);
  if (value === null) return 'null';
  if (typeof value === 'string') return `"${value}"`;
  if (typeof value === 'boolean' || isNumber(value)) return String(value);
  if (isTemporal(value)) return value.feelText();
  if (isList(value)) return `[${joinTexts(value, (item) => write(item, quoting, deeper(depth)))}]`;
  if (value instanceof FeelContext) {
    const entryText = ([key, item]: readonly [string, FeelValue]): string => {
      const text = quoting === 'as in messages' && value.isVariable(key) ? writeUnquoted : write;
      return `${key}:${text(item, quoting, deeper(depth))}`;
    };
    return `{${joinTexts(value.listedEntries(), entryText)}}`;
  }
  if (value instanceof FeelFunction) return `function(${value.parameters.join(', ')})`;
  if (value instanceof FeelError) return `error("${value.message}")`;
  return rangeText(value, quoting, depth);
}

/**
 * Formats a value inside a FEEL context that came from a variable. Error messages show the strings in such a context without
 * quotes.
 */
function writeUnquoted(value: FeelValue, quoting: Quoting, depth: number): string {
  if (typeof value === 'string') return value;
  if (isList(value)) return `[${joinTexts(value, (item) => writeUnquoted(item, quoting, deeper(depth)))}]`;
  return write(value, quoting, depth);
}

function rangeText(range: FeelRange, quoting: Quoting, depth: number): string {
  const start = `${range.start.closed ? '[' : '('}${write(range.start.value, quoting, deeper(depth))}`;
  return `${start}..${write(range.end.value, quoting, deeper(depth))}${range.end.closed ? ']' : ')'}`;
}
