/** Makes values of a description. They all have one shape, which a spread would not keep, and what reads them stays fast. */
import type { NamedField } from './description.js';
import { fieldOfValue, generated } from './generated.js';

/** Takes each field from an input, or else its default. @throws TypeError if a required one is missing, which the types forbid */
export function objectCreator(fields: readonly NamedField[]): (input: object) => object {
  const scope: Record<string, unknown> = { missing };
  const literal = literalOf(fields, ([name, { defaultValue }], index) => {
    scope[`default${index}`] = defaultValue;
    return defaultValue === undefined ? `missing(${JSON.stringify(name)})` : `default${index}`;
  });
  return generated(`function create(value) { let given; return ${literal}; }`, scope);
}

/** Takes each field from the changes, or else from the original. */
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
