/** Reads and replaces the strings inside canonical JSON text. Everything else stays as it is written, so numbers stay exact. */
import { documentEntries, documentFromEntries } from './documents.js';
import { JsonList } from './json-list.js';
import { jsonString } from './json-string.js';
import type { JsonDocument, JsonText } from './json-text.js';

/** A path into a JSON value. Each step is the key of an object, or the index of a list as decimal text. */
export type JsonPath = readonly string[];

/** Returns the string at the path, or undefined if there is no string. */
export function stringAt(json: JsonText, path: JsonPath): string | undefined {
  let found: JsonText | undefined = json;
  for (const step of path) found = found && childrenOf(found).find(([name]) => name === step)?.[1];
  return found?.startsWith('"') === true ? (JSON.parse(found) as string) : undefined;
}

/**
 * Replaces each string value that contains `part` with the result of `replace`. The keys of objects are not changed.
 * @param part must not contain a character that JSON escapes
 */
export function replaceStrings<Json extends JsonText>(
  json: Json,
  part: string,
  replace: (text: string, path: JsonPath) => string,
): Json {
  const visit = (value: JsonText, path: JsonPath): JsonText => {
    if (!value.includes(part)) return value;
    if (value.startsWith('"')) return jsonString(replace(JSON.parse(value) as string, path));
    const children = childrenOf(value).map(([name, child]) => [name, visit(child, [...path, name])] as const);
    if (value.startsWith('{')) return documentFromEntries(children);
    return value.startsWith('[') ? (`[${children.map(([, item]) => item).join(',')}]` as JsonText) : value;
  };
  return visit(json, []) as Json;
}

function childrenOf(json: JsonText): readonly (readonly [string, JsonText])[] {
  if (json.startsWith('{')) return documentEntries(json as JsonDocument);
  return JsonList.of(json)?.items.map((item, index) => [String(index), item] as const) ?? [];
}
