/** The arguments of a tool call as JSON text, so that keys and the numbers in variables keep every digit. */
import { type Access, documentEntries, type JsonDocument, JsonList, type JsonText } from '@grevy/protocol';
import { mayHaveHiddenPart, PLACEHOLDER_REJECTION } from '@grevy/protocol/masked-placeholder';
import { parseJson } from '../http/request-body.js';
import { invalidArgument } from '../problem.js';

export type ToolArguments = ReadonlyMap<string, JsonText>;

/**
 * Returns the arguments of a tool call without the null ones, because some models send null for every optional argument.
 * @param message the whole request `tools/call`
 * @throws Problem if the arguments are invalid
 */
export function argumentsIn(message: Uint8Array): ToolArguments {
  const given = [...rawArgumentsIn(message)].filter(([, json]) => json !== 'null');
  for (const [name, json] of given) {
    // The numbers in variables and in the values of edits are data, so they are not checked as keys.
    if (name === 'edits')
      for (const edit of JsonList.of(json)?.items ?? [])
        rejectRoundedKeys(name, membersOf(edit).get('scopeKey'));
    else if (name !== 'variables') rejectRoundedKeys(name, json);
  }
  return new Map(given);
}

/**
 * Returns the arguments of a tool call as they were sent.
 * @throws Problem if they are invalid
 */
export function rawArgumentsIn(message: Uint8Array): ToolArguments {
  const params = membersOf(parseJson(message, 'The request')).get('params');
  return membersOf(membersOf(params).get('arguments'));
}

/** Returns the members of a JSON object, or an empty map for any other value. */
export function membersOf(json: JsonText | undefined): ReadonlyMap<string, JsonText> {
  return new Map(json?.startsWith('{') === true ? documentEntries(json as JsonDocument) : []);
}

export function stringsOf(json: JsonText | undefined): readonly string[] {
  return (json === undefined ? [] : (JsonList.of(json)?.items ?? [])).map(scalarOf);
}

/** Returns a JSON string without its quotes, and any other value as it is written. */
export function scalarOf(json: JsonText): string {
  return json.startsWith('"') ? String(JSON.parse(json)) : json;
}

/**
 * Rejects keys that may have been rounded. Most MCP clients parse arguments as doubles, and a rounded key names another entity.
 */
function rejectRoundedKeys(name: string, json: JsonText | undefined): void {
  for (const [token] of (json ?? '').matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g)) {
    if (!token.startsWith('"') && Math.abs(Number(token)) > Number.MAX_SAFE_INTEGER) {
      throw invalidArgument(
        `The number ${token} in [${name}] is so large that it may have been rounded. Pass it as a string.`,
      );
    }
  }
}

/**
 * Rejects the variables of a new instance if they contain the placeholder of a masked value. A language model may have copied it
 * from an earlier result. The placeholder means "keep the stored value", and a new instance has none.
 */
export function rejectPlaceholder(variables: string, { maskedVariables }: Access): void {
  if (maskedVariables.length > 0 && mayHaveHiddenPart(variables))
    throw invalidArgument(PLACEHOLDER_REJECTION);
}
