/**
 * Generates the functions that create and copy the values of a schema. Unlike a spread, they give all values the same V8 object
 * shape, which keeps property access fast.
 */
import type { NamedField } from './description.js';
import { fieldOfValue, generated } from './generated.js';

/**
 * Returns a function that creates a value from the given fields and the defaults. That function throws a TypeError if a required
 * field is missing.
 */
export function objectCreator(fields: readonly NamedField[]): (input: object) => object {
  const scope: Record<string, unknown> = { missing };
  const literal = literalOf(fields, ([name, { defaultValue }], index) => {
    scope[`default${index}`] = defaultValue;
    return defaultValue === undefined ? `missing(${JSON.stringify(name)})` : `default${index}`;
  });
  return generated(`function create(value) { let given; return ${literal}; }`, scope);
}

/** Returns a function that copies a value with some fields changed. */
export function objectChanger(fields: readonly NamedField[]): (original: object, changes: object) => object {
  const literal = literalOf(fields, ([name]) => `original[${JSON.stringify(name)}]`);
  return generated(`function change(original, value) { let given; return ${literal}; }`, {});
}

function literalOf(
  fields: readonly NamedField[],
  otherwise: (field: NamedField, index: number) => string,
): string {
  const members = fields.map((field, index) => {
    const [name] = field;
    return `${JSON.stringify(name)}: (given = ${fieldOfValue(name)}) !== undefined ? given : ${otherwise(field, index)}`;
  });
  return `{ ${members.join(', ')} }`;
}

function missing(name: string): never {
  throw new TypeError(`Expected the field ${name}, but it is missing`);
}
