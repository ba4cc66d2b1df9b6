/** Parses and serializes JSON without losing the digits of large numbers. */

/**
 * A piece of JSON text, such as a value that the user has typed. It is sent verbatim, because parsing it would round numbers with
 * more than 15 digits.
 */
export class JsonText {
  constructor(readonly text: string) {}
}

/** Works like `JSON.stringify`, but inserts the text of each `JsonText` verbatim. */
export function jsonOf(value: unknown, indent?: number): string {
  const texts: string[] = [];
  const mark = newMark();
  const text = JSON.stringify(
    value,
    (_name, part: unknown) => (part instanceof JsonText ? `${mark}${texts.push(part.text) - 1}` : part),
    indent,
  );
  return text.replace(
    new RegExp(`"${mark}(\\d+)"`, 'g'),
    (_all, index: string) => texts[Number(index)] ?? 'null',
  );
}

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Works like `JSON.parse`, but returns a `JsonText` for any number whose text would change in a round trip. */
export function parseExactly(json: string): unknown {
  const mark = newMark();
  const marked = json.replace(STRING_OR_NUMBER, (token) =>
    token.startsWith('"') || String(Number(token)) === token ? token : `"${mark}${token}"`,
  );
  return JSON.parse(marked, (_name, part: unknown) =>
    typeof part === 'string' && part.startsWith(mark) ? new JsonText(part.slice(mark.length)) : part,
  );
}

/** Returns a random marker that does not occur in any value. */
function newMark(): string {
  return `json-${crypto.getRandomValues(new Uint32Array(2)).join('-')}-`;
}
