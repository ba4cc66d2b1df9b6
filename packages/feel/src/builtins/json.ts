/**
 * `to json` and `from json`. They differ from the JSON of variables (json/): numbers are written with all their digits, and
 * the text that is read is a user's, so it may be malformed.
 */
import { BYTES, STEPS } from '../costs.js';
import type { EvaluationState } from '../evaluation.js';
import { UnexpectedFailure } from '../failures.js';
import { readJson } from '../json/read-json.js';
import { heldBytes, hold, release } from '../meter.js';
import { isoTextWithSeconds, isTemporal } from '../temporal/temporal.js';
import { contextOf } from '../values/context.js';
import { deeper } from '../values/depth.js';
import { FeelError } from '../values/error.js';
import { joinTexts } from '../values/join-texts.js';
import { textOf } from '../values/text.js';
import { FeelContext, isList, isNumber, type FeelValue } from '../values/value.js';
import { builtin, type Builtin } from './builtin.js';

export const JSON_FUNCTIONS: readonly Builtin[] = [
  builtin('to json', ['value'], ([value = null], state) =>
    value instanceof FeelError ? undefined : write(value, state, 0),
  ),
  builtin('from json', ['json'], ([text], state) => {
    if (text === null) return null;
    return typeof text === 'string' ? read(text, state) : undefined;
  }),
];

function write(value: FeelValue, state: EvaluationState, depth: number): string {
  state.spend(isTemporal(value) ? STEPS.temporal : 1);
  if (value === null || typeof value === 'boolean' || isNumber(value)) return String(value);
  if (typeof value === 'string') return quoted(value, state);
  if (isTemporal(value)) return quoted(isoTextWithSeconds(value), state);
  if (isList(value)) return `[${joinTexts(value, (item) => write(item, state, deeper(depth)), ',')}]`;
  if (!(value instanceof FeelContext)) return quoted(textOf(value), state);
  const entries = joinTexts(
    value.entries(),
    ([key, item]) => `${quoted(key, state)}:${write(item, state, deeper(depth))}`,
    ',',
  );
  return `{${entries}}`;
}

/** Returns the JSON text of a string. As in Zeebe, the hex digits of escapes such as `\u001F` are in upper case. */
function quoted(text: string, state: EvaluationState): string {
  const json = JSON.stringify(text);
  state.spend(STEPS.convertedValue + json.length - text.length + text.length * STEPS.scannedCharacter);
  hold((json.length - text.length) * BYTES.entry);
  return json.replace(/\\(?:u(\w{4})|.)/g, (escape, digits: string | undefined) =>
    digits === undefined ? escape : `\\u${digits.toUpperCase()}`,
  );
}

function read(text: string, state: EvaluationState): FeelValue {
  const json = firstValueOf(text);
  try {
    // `readJson` assumes well-formed JSON, so `JSON.parse` validates the text first.
    const mark = heldBytes();
    hold(json.length * BYTES.string);
    JSON.parse(json);
    release(mark);
    return readWhole(readJson(json, 'itself', hold), state);
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof UnexpectedFailure)) throw error;
    state.spend(STEPS.exception);
    return new FeelError(`Failed to parse JSON from '${text}'`);
  }
}

/** Returns the text up to the end of its first JSON value, because the rest is ignored. A number ends only at white space. */
function firstValueOf(text: string): string {
  const scalar = /^\s*(?:[a-z]\w*|[^\s"[{]\S*)/.exec(text);
  if (scalar !== null) return scalar[0];
  let open = 0;
  let isInString = false;
  for (let index = Math.max(text.search(/\S/), 0); index < text.length; index++) {
    const character = text[index];
    if (character === '"') isInString = !isInString;
    else if (isInString) index += Number(character === '\\');
    else if (character === '[' || character === '{') open++;
    else if (character === ']' || character === '}') open--;
    if (open === 0 && !isInString) return text.slice(0, index + 1);
  }
  return text;
}

/** Parses all nested objects eagerly, so that an out-of-range number is detected here and not where it is used. */
function readWhole(value: FeelValue, state: EvaluationState): FeelValue {
  state.spend(1);
  if (isList(value)) return value.map((item) => readWhole(item, state));
  if (!(value instanceof FeelContext)) return value;
  return contextOf([...value.entries()].map(([key, item]) => [key, readWhole(item, state)]));
}
