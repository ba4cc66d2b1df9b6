/**
 * Reads and validates the fields of the JSON objects in an import bundle. Other programs may write bundles too, so no field is
 * trusted to be valid.
 */
import { type Key, keyFromText } from '@grevy/protocol';

export class JsonFields {
  readonly #members: Readonly<Record<string, unknown>>;

  /**
   * Wraps a JSON object. The methods throw a TypeError for an invalid field.
   * @throws TypeError unless the JSON is an object with only known fields
   */
  constructor(json: unknown, known: readonly string[]) {
    if (!isObject(json)) throw new TypeError('Expected a JSON object');
    const unknown = Object.keys(json).find((name) => !known.includes(name));
    if (unknown !== undefined)
      throw new TypeError(`The field '${unknown}' is unknown; known are: ${known.join(', ')}`);
    this.#members = json;
  }

  /** Returns a field's value, or undefined if the field is absent or null. */
  any(name: string): unknown {
    return this.#members[name] ?? undefined;
  }

  text(name: string, whenAbsent?: string): string {
    const value = this.any(name) ?? whenAbsent;
    return typeof value === 'string' ? value : wrong(name, 'a string');
  }

  oneOf<const Name extends string>(name: string, names: readonly Name[]): Name {
    return names.find((each) => each === this.any(name)) ?? wrong(name, `one of ${names.join(', ')}`);
  }

  integer(name: string, min: number, max = Number.MAX_SAFE_INTEGER): number {
    const value = this.any(name);
    return typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
      ? value
      : wrong(name, `an integer from ${min} to ${max}`);
  }

  key(name: string): Key {
    const value = this.any(name);
    return (typeof value === 'string' ? keyFromText(value) : undefined) ?? wrong(name, 'a key as a string');
  }

  /** Returns a field that is a list. An absent field gives an empty list. */
  list(name: string): readonly unknown[] {
    const value = this.any(name) ?? [];
    return Array.isArray(value) ? value : wrong(name, 'a list');
  }
}

export function isObject(json: unknown): json is Readonly<Record<string, unknown>> {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}

function wrong(name: string, expected: string): never {
  throw new TypeError(`Expected the field '${name}' to be ${expected}`);
}
