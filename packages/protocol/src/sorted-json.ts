/**
 * Sorts the properties of a JSON document, so that documents that differ only in their order get the same text. Apart from the
 * sorting, the running time is linear.
 */
import { endOfString } from './json-scanner.js';
import type { JsonDocument } from './json-text.js';

interface OpenObject {
  /** The output so far of the member that contains this object, such as `"name":`. */
  readonly before: string;
  readonly members: { readonly name: string; readonly text: string }[];
  memberStart: number;
  openArrays: number;
}

/**
 * Returns the document with the properties of all objects sorted by name. It builds strings with `+`, because `Array.join` would
 * copy a deep document once for each level.
 */
export function withSortedProperties(json: JsonDocument): string {
  const open: OpenObject[] = [];
  let text = '';
  let copied = 0;
  for (let at = 0; at < json.length; at++) {
    const character = json[at];
    const object = open.at(-1);
    if (character === '"') at = endOfString(json, at) - 1;
    else if (character === '{' || object === undefined) {
      open.push({ before: text + json.slice(copied, at), members: [], memberStart: at + 1, openArrays: 0 });
      text = '';
      copied = at + 1;
    } else if (character === '[') object.openArrays++;
    else if (character === ']') object.openArrays--;
    else if (character === '}' || (character === ',' && object.openArrays === 0)) {
      const { memberStart, members } = object;
      if (memberStart < at) {
        const name = json.slice(memberStart, endOfString(json, memberStart));
        members.push({ name, text: text + json.slice(copied, at) });
      }
      text = character === '}' ? textOf(object) : '';
      copied = object.memberStart = at + 1;
      if (character === '}') open.pop();
    }
  }
  return text;
}

function textOf({ before, members }: OpenObject): string {
  members.sort((one, other) => Number(one.name > other.name) - Number(one.name < other.name));
  return `${members.reduce((all, { text }, index) => all + (index === 0 ? '' : ',') + text, `${before}{`)}}`;
}
