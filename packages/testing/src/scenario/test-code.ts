/** Generates the source code of values and function calls for a generated test. */
import { EXACT_JSON } from '@grevy/client';

/** A piece of source code that is printed verbatim instead of as a literal. */
export class Code {
  constructor(readonly text: string) {}
}

/** Generates a function call. Trailing undefined arguments are omitted, and other undefined arguments become empty objects. */
export function call(callee: string, ...values: readonly unknown[]): string {
  const given = values.slice(0, values.findLastIndex((value) => value !== undefined) + 1);
  return `${callee}(${given.map((value) => literal(value ?? {})).join(', ')})`;
}

/** An object literal, or JSON text if a literal would change a number. Undefined if there are no variables. */
export function variablesCode(json: string): Code | undefined {
  const value = EXACT_JSON.parse(json) as object;
  if (Object.keys(value).length === 0) return undefined;
  return new Code(literal(EXACT_JSON.stringify(value) === json ? value : json));
}

/** Generates a literal for a value. Large integers become bigints, and undefined properties are omitted. */
export function literal(value: unknown): string {
  if (value instanceof Code) return value.text;
  if (typeof value === 'string') return text(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  return object(
    Object.entries(value).map(([key, item]) =>
      item === undefined ? undefined : `${propertyName(key)}: ${literal(item)}`,
    ),
  );
}

export function object(fields: readonly (string | undefined)[]): string {
  const given = fields.filter((each) => each !== undefined);
  return given.length === 0 ? '{}' : `{ ${given.join(', ')} }`;
}

/** Generates a fully escaped string literal, because the text comes from models and data. */
export function text(value: string): string {
  const quoted = JSON.stringify(value).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');
  if (value.includes("'")) return quoted;
  return `'${quoted.slice(1, -1).replaceAll('\\"', '"')}'`;
}

function propertyName(key: string): string {
  // `__proto__` needs a computed key, because in an object literal it would otherwise set the prototype.
  if (key === '__proto__') return `[${text(key)}]`;
  return /^[A-Za-z_$][\w$]*$/.test(key) ? key : text(key);
}
