/**
 * Typed readers for the inputs of connectors. They accept numbers and booleans as strings too, because a mapping without `=`
 * gives a string, and they ignore unknown fields (spec 34 §2.1). Error messages never quote a value, which may be a secret.
 */
import type { JsonObject, JsonValue } from '@grevy/client';
import { ConnectorInputError } from './errors.js';
import { isJsonList, isJsonObject } from './json.js';

/**
 * Validates and converts one input. Any function will do, such as one that calls a validation library.
 * @param value the input's value, or null if it is missing
 * @param path the input's name for messages, such as `authentication.token`
 */
export type Input<T> = ((value: JsonValue, path: string) => T) & {
  // Every function has a `name`, so this adds no requirement. It only keeps `Input` from being a plain function type. With such a
  // type, TypeScript would infer the parameters of a connector's `execute` before the types of its inputs.
  readonly name: string;
};

export type InputFields = Readonly<Record<string, Input<unknown>>>;

export type InputValues<F extends InputFields> = { readonly [K in keyof F]: ReturnType<F[K]> };

export type InputVariant<Tag extends string, V extends Readonly<Record<string, InputFields>>> = {
  [K in keyof V]: { readonly [T in Tag]: K } & InputValues<V[K]>;
}[keyof V];

export function invalidInput(path: string, expected: string, value: JsonValue): ConnectorInputError {
  return new ConnectorInputError(
    isMissing(value)
      ? `The input '${path}' is missing or empty. Expected the element's input mappings to give it ${expected}.`
      : `Expected the input '${path}' to be ${expected}.`,
  );
}

/** Whether an input is missing. An empty string counts as missing, because the Modeler writes one for a cleared field. */
function isMissing(value: JsonValue): boolean {
  return value === null || value === '';
}

const text: Input<string> = (value, path) => {
  if (typeof value === 'object' || value === '') throw invalidInput(path, 'a string', value);
  return String(value);
};

const number: Input<number> = (value, path) => {
  const parsed = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
  if (typeof parsed !== 'number' || !Number.isFinite(parsed)) throw invalidInput(path, 'a number', value);
  return parsed;
};

const boolean: Input<boolean> = (value, path) => {
  const word = typeof value === 'object' ? '' : String(value).trim().toLowerCase();
  if (word !== 'true' && word !== 'false') throw invalidInput(path, 'true or false', value);
  return word === 'true';
};

const context: Input<JsonObject> = (value, path) => {
  if (!isJsonObject(value)) throw invalidInput(path, 'a context', value);
  return value;
};

const json: Input<JsonValue> = (value) => value;

function optional<T>(read: Input<T>): Input<T | undefined>;
function optional<T>(read: Input<T>, fallback: NoInfer<T>): Input<T>;
function optional<T>(read: Input<T>, fallback?: T): Input<T | undefined> {
  return (value, path) => (isMissing(value) ? fallback : read(value, path));
}

function choice<const C extends string>(...choices: readonly C[]): Input<C> {
  return (value, path) => {
    const word = typeof value === 'string' ? value.trim().toLowerCase() : undefined;
    const found = choices.find((each) => each.toLowerCase() === word);
    if (found === undefined) throw invalidInput(path, `one of ${choices.join(', ')}`, value);
    return found;
  };
}

function list<T>(item: Input<T>): Input<readonly T[]> {
  return (value, path) => {
    if (!isJsonList(value)) throw invalidInput(path, 'a list', value);
    return value.map((each, index) => item(each, `${path}[${index + 1}]`));
  };
}

function object<F extends InputFields>(fields: F): Input<InputValues<F>> {
  return (value, path) => {
    // A missing input object is read as an empty one. The error then names the missing field, which is more helpful than naming
    // the object.
    const given = isMissing(value) ? {} : context(value, path);
    const entries = Object.entries(fields).map(([name, read]) => {
      const field = Object.hasOwn(given, name) ? given[name] : null;
      return [name, read(field ?? null, path === '' ? name : `${path}.${name}`)];
    });
    return Object.fromEntries(entries) as InputValues<F>;
  };
}

function variants<const Tag extends string, V extends Readonly<Record<string, InputFields>>>(
  tag: Tag,
  byTag: V,
): Input<InputVariant<Tag, V>> {
  const readTag = object({ [tag]: choice(...Object.keys(byTag)) });
  return (value, path) => {
    const tagged = readTag(value, path);
    const fields = object(byTag[tagged[tag] ?? ''] ?? {})(value, path);
    return { ...tagged, ...fields } as InputVariant<Tag, V>;
  };
}

export const input = {
  /** A string that is not empty. Numbers and booleans become strings. */
  text,
  number,
  boolean,
  /** A context with any entries. */
  context,
  /** Any value; null if it is missing. */
  json,
  /** Makes an input optional. Null and the empty string count as missing, and give the fallback. */
  optional,
  /** One of the given words, in upper or lower case. */
  choice,
  list,
  object,
  /** A context whose field `tag` says which other fields it has. */
  variants,
};
