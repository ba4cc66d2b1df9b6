/** Reads and replaces the parts of a JSON text without parsing it, because the text may be cut off and its numbers must stay exact. */
import { tryParseJson } from '@grevy/protocol/try-parse-json';

/** Matches a number or a JSON string, which may be truncated or may be the name of a property. */
const JSON_TOKEN = /"([^"\\]*(?:\\.[^"\\]*)*)"?(\s*:)?|-?\d[\d.eE+-]*/g;
export const STRUCTURE_TOKEN = new RegExp(`${JSON_TOKEN.source}|[[\\]{}]|true|false|null`, 'g');

/** The names of the properties in a JSON text, at any depth. */
export function propertyNamesIn(json: string): readonly string[] {
  return [...json.matchAll(JSON_TOKEN)].flatMap(([, name = '', colon]) =>
    colon === undefined ? [] : [name],
  );
}

/**
 * Returns the numbers and strings in a JSON text. A string with escape sequences is returned both escaped and unescaped, because
 * an error message may quote either form.
 */
export function scalarsIn(json: string): readonly string[] {
  return [...json.matchAll(JSON_TOKEN)].flatMap(([token, escaped, colon]) => {
    if (escaped === undefined) return [token];
    if (colon !== undefined) return [];
    return escaped.includes('\\') ? [escaped, unescaped(escaped)] : [escaped];
  });
}

/** The numbers and unescaped strings in a JSON text. `path` gives the fields that lead to the current one, without list positions. */
export function* scalarsWithPaths(json: string): Generator<{ text: string; path: () => readonly string[] }> {
  const open: (string | undefined)[] = [];
  const path = () => open.flatMap((name) => (name === undefined ? [] : [unescaped(name)]));
  for (const [token, escaped, colon] of json.matchAll(STRUCTURE_TOKEN)) {
    if (colon !== undefined) open[open.length - 1] = escaped;
    else if (escaped !== undefined)
      yield { text: escaped.includes('\\') ? unescaped(escaped) : escaped, path };
    else if (isStructure(token)) open.push(undefined);
    else if (token === '}' || token === ']') open.pop();
    else if (/^[-\d]/.test(token)) yield { text: token, path };
  }
}

export function isStructure(json: string): boolean {
  return json.startsWith('{') || json.startsWith('[');
}

/** Replaces the strings and numbers that `isKept` rejects with null. Property names are kept. */
export function keepScalars(json: string, isKept: (scalar: string) => boolean): string {
  return json.replace(JSON_TOKEN, (token, _escaped, colon: string | undefined) =>
    colon !== undefined || scalarsIn(token).some(isKept) ? token : 'null',
  );
}

/** Cuts out the values of the selected properties, at any depth. `around` has the text before, between and after them. */
export function splitAtFields(
  json: string,
  isSelected: (name: string) => boolean,
): { readonly fields: readonly string[]; readonly around: readonly string[] } {
  const fields: string[] = [];
  const around: string[] = [];
  let from = 0;
  let depthInField: number | undefined;
  for (const match of isStructure(json) ? json.matchAll(STRUCTURE_TOKEN) : []) {
    const [token, name = '', colon] = match;
    const end = match.index + token.length;
    if (depthInField === undefined) {
      if (colon === undefined || !isSelected(name.includes('\\') ? unescaped(name) : name)) continue;
      around.push(json.slice(from, end));
      depthInField = 0;
    } else {
      if (isStructure(token)) depthInField += 1;
      else if (token === '}' || token === ']') depthInField -= 1;
      if (depthInField > 0) continue;
      fields.push(json.slice(from, end));
      depthInField = undefined;
    }
    from = end;
  }
  if (depthInField !== undefined) fields.push(json.slice(from));
  around.push(depthInField === undefined ? json.slice(from) : '');
  return { fields, around };
}

export function unescaped(escaped: string): string {
  // A string that was truncated in the middle of an escape sequence is returned as it is.
  return (tryParseJson(`"${escaped}"`) as string | undefined) ?? escaped;
}
