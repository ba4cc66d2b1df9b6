/** Finds the document references that do not point into a document store, such as those with an external address. */
import { endOfString } from './json-scanner.js';
import type { JsonText } from './json-text.js';

const TYPE_FIELD = '"camunda.document.type":';
const STORED = `${TYPE_FIELD}"camunda"`;

/**
 * Yields the JSON text of each reference to a document that is not in a store, at any depth. It scans the text, because
 * `JSON.parse` would hide the first of two type fields in one object.
 */
export function* unstoredDocumentsIn(json: JsonText): Generator<string> {
  if (!json.includes(TYPE_FIELD)) return;
  const openObjects: number[] = [];
  const found = new Set<number | undefined>();
  for (let at = 0; at < json.length; at = json[at] === '"' ? endOfString(json, at) : at + 1) {
    if (json[at] === '{') openObjects.push(at);
    else if (json[at] === '}') {
      const start = openObjects.pop();
      if (found.delete(start)) yield json.slice(start, at + 1);
    } else if (json.startsWith(TYPE_FIELD, at) && !json.startsWith(STORED, at)) found.add(openObjects.at(-1));
  }
}
