/**
 * Inspects the stored variables of process instances. It finds the JSON types of the values at a variable path, and the instances
 * that have a given variable.
 */
import type { Variable } from '@grevy/api';
import { HIDDEN } from '@grevy/api/search';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import type { VariablePath } from '@grevy/protocol/variable-path';
import { INSTANCES_PER_VARIABLE_SEARCH } from '../../limits.js';
import type { RestClient } from '../../rest/rest-client.js';
import { searchRows } from '../../rest/search-rows.js';

export type JsonType = 'string' | 'number' | 'boolean' | 'null' | 'list' | 'object';

/** The type of a stored value. It excludes null, because a null field accepts a value of any type. */
export type StoredType = Exclude<JsonType, 'null'> | 'masked';

const PLACEHOLDER = tryParseJson(HIDDEN);

/** Returns the type of a JSON text, or undefined if the text is not JSON. */
export function typeOfJson(text: string): JsonType | undefined {
  return typeOf(tryParseJson(text));
}

/**
 * Returns the JSON types that the value at a variable path has in the given process instances. Variables of all scopes are
 * included, because only the engine knows which of them an edit will change.
 */
export async function storedTypesAt(
  [name, ...steps]: VariablePath,
  processInstanceKeys: readonly string[],
  rest: RestClient,
): Promise<ReadonlySet<StoredType>> {
  const types = new Set<StoredType>();
  for await (const variable of variablesNamed(name, processInstanceKeys, steps.length > 0, rest)) {
    // A truncated value is not valid JSON, but its first character shows its type.
    let value = tryParseJson(variable.isTruncated ? emptyLike(variable.value) : variable.value);
    for (const step of steps) if (value !== PLACEHOLDER) value = childOf(value, step);
    const type = value === PLACEHOLDER ? 'masked' : typeOf(value);
    if (type !== undefined && type !== 'null') types.add(type);
  }
  return types;
}

/** Selects the instances that have the variable in their root scope. */
export async function instancesWith(
  name: string,
  processInstanceKeys: readonly string[],
  rest: RestClient,
): Promise<ReadonlySet<string>> {
  const found = new Set<string>();
  for await (const { scopeKey, processInstanceKey } of variablesNamed(name, processInstanceKeys, false, rest))
    if (scopeKey === processInstanceKey) found.add(scopeKey);
  return found;
}

/**
 * Returns the names beside a path that none of the instances has: the other fields of its object, or the other variables. The
 * result is undefined if the path exists, and if the user cannot see the object that would get it.
 */
export async function namesBesideNew(
  [name, ...steps]: VariablePath,
  processInstanceKeys: readonly string[],
  rest: RestClient,
): Promise<readonly string[] | undefined> {
  const names = new Set<string>();
  let isSeen = false;
  const last = steps.at(-1);
  for await (const variable of variablesNamed(name, processInstanceKeys, last !== undefined, rest)) {
    const parent = steps.slice(0, -1).reduce(childOf, tryParseJson(variable.value));
    if (last === undefined || childOf(parent, last) !== undefined) return undefined;
    if (typeOf(parent) !== 'object') continue;
    isSeen = true;
    for (const each of Object.keys(parent as object)) names.add(each);
  }
  if (last === undefined)
    for await (const variable of variablesNamed(undefined, processInstanceKeys.slice(0, 1), false, rest))
      names.add(variable.name);
  return isSeen || last === undefined ? [...names].sort() : undefined;
}

async function* variablesNamed(
  name: string | undefined,
  processInstanceKeys: readonly string[],
  hasWholeValues: boolean,
  rest: RestClient,
): AsyncGenerator<Variable> {
  const path = `/variables/search${hasWholeValues ? '?truncateValues=false' : ''}`;
  const keys = [...new Set(processInstanceKeys)];
  const limit = INSTANCES_PER_VARIABLE_SEARCH;
  for (let first = 0; first < keys.length; first += limit) {
    const filter = {
      name: name && { $eq: name },
      processInstanceKey: { $in: keys.slice(first, first + limit) },
    };
    yield* searchRows<Variable>(rest, path, { filter }, limit);
  }
}

function emptyLike(json: string): string {
  return { '"': '""', '[': '[]', '{': '{}' }[json.charAt(0)] ?? '0';
}

function childOf(value: unknown, step: string | number): unknown {
  if (typeof step === 'number') return Array.isArray(value) ? value[step - 1] : undefined;
  return typeOf(value) === 'object' ? Object.getOwnPropertyDescriptor(value, step)?.value : undefined;
}

function typeOf(value: unknown): JsonType | undefined {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'list';
  const type = typeof value;
  return type === 'string' || type === 'number' || type === 'boolean' || type === 'object' ? type : undefined;
}
