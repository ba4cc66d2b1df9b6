/** The syntax that refers to a secret in variables, in the API and in the header of a job (spec 36 §7). */

export const SECRET_REFERENCE_PREFIX = 'camunda.secrets.';

export function secretReferenceOf(name: string): string {
  return SECRET_REFERENCE_PREFIX + name;
}

/**
 * Returns the name in a reference such as `camunda.secrets.NAME`, or undefined for any other text. A name has only letters,
 * digits, `_` and `-`.
 */
export function nameInSecretReference(reference: string): string | undefined {
  return /^camunda\.secrets\.([\w-]+)$/.exec(reference)?.[1];
}

const REFERENCES = /\bcamunda\.secrets\.([\w-]+)/g;

/**
 * Replaces each secret reference in the canonical JSON of a SECRET_REFERENCE cluster variable. The keys of objects are not
 * searched.
 */
export function replaceSecretReferences(value: string, textOf: (name: string) => string): string {
  let result = '';
  let copied = 0;
  // The text is scanned in a single pass, so that a deeply nested value costs no more than a flat one.
  for (let start = value.indexOf('"'); start >= 0;) {
    let end = start + 1;
    while (end < value.length && value[end] !== '"') end += value[end] === '\\' ? 2 : 1;
    const literal = value.slice(start, ++end);
    if (value[end] !== ':' && literal.includes(SECRET_REFERENCE_PREFIX)) {
      const text = String(JSON.parse(literal)).replace(REFERENCES, (_, name: string) => textOf(name));
      result += value.slice(copied, start) + JSON.stringify(text);
      copied = end;
    }
    start = value.indexOf('"', end);
  }
  return result + value.slice(copied);
}

/** Returns the distinct names of the secrets that a JSON value refers to. */
export function secretNamesIn(value: string): readonly string[] {
  const names = new Set<string>();
  replaceSecretReferences(value, (name) => {
    names.add(name);
    return name;
  });
  return [...names];
}

/**
 * The custom job header that lists where secrets were injected, so that a worker can mask them. Its value is a JSON list of
 * `InjectedSecret`.
 */
export const INJECTED_SECRETS_HEADER = 'io.grevy:secrets';

/** The location of a secret's value in the variables of a job. */
export interface InjectedSecret {
  readonly name: string;
  /** The name of the variable, and then the keys and list indexes that lead to the string. */
  readonly path: readonly string[];
  /** The offset of the secret within the string. Like `length`, it counts UTF-16 code units. */
  readonly offset: number;
  readonly length: number;
}

/**
 * Whether the incident of a job is about a secret that could not be resolved. Record formats before 8.10 show such an incident as
 * IO_MAPPING_ERROR, a type that no other job incident has.
 */
export function isSecretIncident(errorType: string): boolean {
  return errorType === 'SECRET_RESOLUTION_ERROR' || errorType === 'IO_MAPPING_ERROR';
}
