/** Writes responses that contain variables. Their values are never parsed, so that numbers stay exact. */
import { documentFromEntries, type JsonText } from '@grevy/protocol';

/** Variables with their values as JSON text. If two have the same name, the later one wins. */
export type NamedValues = readonly { readonly name: string; readonly value: string }[];

/**
 * Returns the JSON text of a response with the field `variables`.
 * @param texts further fields whose values are JSON text already
 */
export function jsonWithVariables(
  response: object,
  variables: NamedValues,
  texts: Readonly<Record<string, string>> = {},
): string {
  const values = new Map(variables.map(({ name, value }) => [name, value as JsonText]));
  const fields = Object.entries({ ...texts, variables: documentFromEntries([...values]) });
  return `${JSON.stringify(response).slice(0, -1)}${fields.map(([name, text]) => `,"${name}":${text}`).join('')}}`;
}
