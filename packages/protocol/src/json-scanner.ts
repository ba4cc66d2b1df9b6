/** Finds where values end in canonical JSON text, without parsing them. */

const DOUBLE_QUOTE = 0x22;
const COMMA = 0x2c;
const OPENING_BRACKET = 0x5b;
const BACKSLASH = 0x5c;
const CLOSING_BRACKET = 0x5d;
const OPENING_BRACE = 0x7b;
const CLOSING_BRACE = 0x7d;

/** Returns the offset after the closing quote of the string that begins at `start`. */
export function endOfString(text: string, start: number): number {
  let end = text.indexOf('"', start + 1);
  while (end > 0 && isEscaped(text, end)) end = text.indexOf('"', end + 1);
  if (end < 0) throw new TypeError('Expected canonical JSON text, but a string does not end');
  return end + 1;
}

/** Whether the character at the offset is preceded by an odd number of backslashes. */
function isEscaped(text: string, offset: number): boolean {
  let start = offset;
  while (text.charCodeAt(start - 1) === BACKSLASH) start--;
  return (offset - start) % 2 === 1;
}

/** Returns the offset after the value that begins at `start`. */
export function endOfValue(text: string, start: number): number {
  let depth = 0;
  let at = start;
  while (at < text.length) {
    switch (text.charCodeAt(at)) {
      case DOUBLE_QUOTE:
        at = endOfString(text, at);
        continue;
      case OPENING_BRACE:
      case OPENING_BRACKET:
        depth++;
        break;
      case CLOSING_BRACE:
      case CLOSING_BRACKET:
        if (depth === 0) return at;
        depth--;
        break;
      case COMMA:
        if (depth === 0) return at;
        break;
    }
    at++;
  }
  throw new TypeError('Expected canonical JSON text, but a value does not end');
}

/** Splits the canonical JSON text of a list into the texts of its elements. */
export function elementsOf(json: string): readonly string[] {
  const elements: string[] = [];
  for (let start = 1; start < json.length - 1;) {
    const end = endOfValue(json, start);
    elements.push(json.slice(start, end));
    start = end + 1;
  }
  return elements;
}
