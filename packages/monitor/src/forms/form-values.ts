/** The values that form-js and drafts have. Both copy them as JSON, so long numbers and invalid entries are plain objects. */
import { jsonOf, JsonText } from '../server/json-text.js';
import { type Data, isData } from './schema.js';

/** A number that a variable can hold, but JavaScript cannot. */
export interface LongNumber extends Data {
  readonly __digits: string;
}

/** What a person has entered and the field cannot take. A form that has one is not submitted. */
export interface InvalidEntry extends Data {
  /** One text for each input of the field. */
  readonly __texts: readonly string[];
  readonly problem: string;
  /** The options that were chosen before, and still are. */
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

/** @param exact as `parseExactly` reads it */
export function formValueOf(exact: unknown): unknown {
  return copyWith(exact, (value) => {
    if (!(value instanceof JsonText)) return value;
    const isLong = /^-?[\d.]+$/.test(value.text) && losesDigits(value.text);
    return isLong ? { __digits: value.text } : Number(value.text);
  });
}

/** For the parts of form-js that only show a value or compare it. */
export function withLongNumbersAsText(value: unknown): unknown {
  return copyWith(value, (part) => (isLongNumber(part) ? part.__digits : part));
}

/** The JSON text that a variable with this value has, and that expressions read. */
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
