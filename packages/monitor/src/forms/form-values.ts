/**
 * The representation of values in form-js and in drafts. Both copy values as JSON, so long numbers and invalid entries are plain
 * objects.
 */
import { jsonOf, JsonText } from '../server/json-text.js';
import { type Data, isData } from './schema.js';

/** A number that has more digits than a JavaScript number can hold, kept as a string of digits. */
export interface LongNumber extends Data {
  readonly __digits: string;
}

/** An entry that its field cannot parse or accept. A form cannot be submitted while it has such an entry. */
export interface InvalidEntry extends Data {
  /** One text for each input of the field. */
  readonly __texts: readonly string[];
  readonly problem: string;
  /** The options that were selected before the invalid text was typed. They stay selected. */
  readonly chosen?: unknown;
}

export function isLongNumber(value: unknown): value is LongNumber {
  return isData(value) && typeof value['__digits'] === 'string';
}

export function isInvalidEntry(value: unknown): value is InvalidEntry {
  return isData(value) && Array.isArray(value['__texts']);
}

export function invalidEntry(texts: readonly string[], problem: string): InvalidEntry {
  return { __texts: texts, problem };
}

/** Whether a number in decimal notation has more digits than JavaScript keeps. */
export function losesDigits(text: string): boolean {
  const [, whole = '', fraction = ''] = /^-?0*(\d*)\.?(\d*?)0*$/.exec(text) ?? [];
  if (fraction === '') return !Number.isSafeInteger(Number(whole));
  return (whole + fraction).replace(/^0+/, '').length > 15;
}

/** Converts a value from `parseExactly` for form-js. Numbers that JavaScript cannot hold exactly become `LongNumber`s. */
export function formValueOf(exact: unknown): unknown {
  return copyWith(exact, (value) => {
    if (!(value instanceof JsonText)) return value;
    const isLong = /^-?[\d.]+$/.test(value.text) && losesDigits(value.text);
    return isLong ? { __digits: value.text } : Number(value.text);
  });
}

/** Replaces each `LongNumber` with its digits as a string, for the parts of form-js that only display or compare a value. */
export function withLongNumbersAsText(value: unknown): unknown {
  return copyWith(value, (part) => (isLongNumber(part) ? part.__digits : part));
}

/** Converts a form-js value to the JSON text that is stored in a variable and read by expressions. */
export function variableJsonOf(value: unknown): string {
  const plain = (part: unknown): unknown => {
    if (isInvalidEntry(part)) return plain(part.chosen ?? null);
    if (isLongNumber(part)) return new JsonText(part.__digits);
    if (Array.isArray(part)) return part.map(plain);
    if (!isData(part)) return part;
    return Object.fromEntries(Object.entries(part).map(([name, each]) => [name, plain(each)]));
  };
  return jsonOf(plain(value ?? null));
}

function copyWith(value: unknown, replace: (part: unknown) => unknown): unknown {
  return JSON.parse(JSON.stringify(value ?? null, (_name, part: unknown) => replace(part)));
}
