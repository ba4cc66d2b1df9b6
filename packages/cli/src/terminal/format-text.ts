/**
 * Makes user data safe for a terminal. Characters that move the cursor, change colours or reverse the writing direction are shown
 * as JSON escapes. Joiners are kept, because emoji and some scripts need them.
 */

const CONTROLS =
  /[\u0000-\u001f\u007f-\u009f\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]/g;

/** Escapes text that must stay on one line, including its line breaks. */
export function formatText(text: string): string {
  return text.replace(CONTROLS, escaped);
}

/** Escapes and joins lines that contain user data, so that the data cannot begin a line of its own. */
export function joinLines(lines: readonly string[]): string {
  return lines.map(formatText).join('\n');
}

/**
 * Formats an element's name on one line. Line breaks become spaces, because the Modeler inserts them only to fit the name into
 * its shape.
 */
export function formatName(name: string): string {
  return formatText(name.replace(/\s+/g, (space) => (/[\n\r\u2028\u2029]/.test(space) ? ' ' : space)));
}

/** Escapes multi-line text and keeps its line breaks. It also suits JSON, whose meaning the escapes do not change. */
export function formatLines(text: string): string {
  return text
    .replaceAll('\r\n', '\n')
    .replace(CONTROLS, (character) =>
      character === '\n' || character === '\t' ? character : escaped(character),
    );
}

const SHORT: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

function escaped(character: string): string {
  return SHORT[character] ?? `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
