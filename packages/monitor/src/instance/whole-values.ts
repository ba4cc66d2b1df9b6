/** The whole values of variables. A moment of an instance has only the beginning of a large one. */
import type { InstanceAt, Items, Variable, VariableChange } from '@grevy/api';
import { prettyJson, validationErrorOf } from '../format/json.js';
import { get, Rejection } from '../server/request.js';

export type ShownVariable = InstanceAt['variables'][number];

/** Shorter values are never truncated, and need not be parsed to find that out. */
const MIN_TRUNCATED_LENGTH = 8_000;

export function isTruncated({ value }: ShownVariable): boolean {
  return value.length >= MIN_TRUNCATED_LENGTH && validationErrorOf(value) !== undefined;
}

/**
 * @param position of the moment that is shown; undefined for now
 * @throws Rejection for a large value that has been overwritten since
 */
export async function wholeValueOf(
  variable: ShownVariable,
  position: number | undefined,
  signal?: AbortSignal,
): Promise<string> {
  if (!isTruncated(variable)) return variable.value;
  const { variableKey, name } = variable;
  if (position !== undefined) {
    const { items } = await get<Items<VariableChange>>(
      `/grevy/variables/${variableKey}/changes?limit=1`,
      signal,
    );
    if (items.some((latest) => latest.position > position))
      throw new Rejection(404, `Only the beginning of this earlier value of ${name} is stored.`);
  }
  return (await get<Variable>(`/variables/${variableKey}`, signal)).value;
}

/** A string is copied without its quotes, and any other value as formatted JSON. */
export function textToCopy(json: string): string {
  return json.startsWith('"') ? String(JSON.parse(json)) : prettyJson(json);
}

/** One JSON object with all of these variables. */
export async function documentOf(
  variables: readonly ShownVariable[],
  position: number | undefined,
): Promise<string> {
  const entries = await Promise.all(
    variables.map(async (each) => `${JSON.stringify(each.name)}:${await wholeValueOf(each, position)}`),
  );
  return prettyJson(`{${entries.join(',')}}`);
}
