/** Loads the full values of variables. The point-in-time state of an instance contains only the beginning of a large value. */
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
 * Returns the untruncated value of a variable.
 * @param position the log position that the page shows, or undefined for the present
 * @throws Rejection if the value is truncated and was overwritten after that position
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

/** Returns the clipboard text for a value: a string without its quotes, or any other value as formatted JSON. */
export function textToCopy(json: string): string {
  return json.startsWith('"') ? String(JSON.parse(json)) : prettyJson(json);
}

/** Returns the text of one JSON object that contains the full values of these variables. */
export async function documentOf(
  variables: readonly ShownVariable[],
  position: number | undefined,
): Promise<string> {
  const entries = await Promise.all(
    variables.map(async (each) => `${JSON.stringify(each.name)}:${await wholeValueOf(each, position)}`),
  );
  return prettyJson(`{${entries.join(',')}}`);
}
