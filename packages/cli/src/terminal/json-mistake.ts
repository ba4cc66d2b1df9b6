/** Locates the mistake in JSON that a user has typed or pasted, and names its cause if it is a common one. */
import { invisibleCharacter } from '@grevy/configuration/invisible-character';

/**
 * The common mistakes. Each entry has a pattern for the trimmed text before the error, a pattern for the text at the error, and a
 * message.
 */
const CAUSES: readonly (readonly [before: RegExp, there: RegExp, cause: string])[] = [
  [/,$/, /^[}\]]/, 'a value is missing after the comma'],
  [/\d,$/, /^\d/, 'the comma separates entries; decimals have a point'],
  [/["\d}\]el]$/, /^["{[]/, 'a comma or a colon is missing before it'],
  [/./, /^[\r\n]/, 'a string must end on the same line; \\n stands for a line break'],
  [/^/, /^$/, 'the end is missing'],
  [/^/, /^(?:\/\/|\/\*|#)/, 'JSON has no comments'],
  [/^/, /^[“”„‟«»‘’]/, 'it has typographic quotes; JSON has "'],
  [/^/, /^(?:[-+]?(?:NaN|Inf(?:inity)?)\b|n\/a\b)/i, 'JSON has no such number; null stands for none'],
  [/^/, /^(?:True|False|None)\b/, 'JSON has true, false and null'],
  [/^/, /^`/, 'Markdown code fences are not part of JSON'],
  [/^/, /^[\p{L}_]/u, 'names and strings need quotes'],
];

export interface JsonMistake {
  readonly line: number;
  readonly column: number;
  /** The whole line that contains the mistake. */
  readonly text: string;
  readonly cause: string | undefined;
}

/**
 * Locates and describes the mistake in a JSON text.
 * @param offset the position at which the parser detected the mistake
 */
export function jsonMistake(text: string, offset: number): JsonMistake {
  const place = beginningOf(text, offset);
  const lines = text.slice(0, place).split(/\r\n|\r|\n/);
  const [start = ''] = lines.slice(-1);
  const rest = text.slice(place);
  const [restOfLine = ''] = rest.split(/[\r\n]/, 1);
  return {
    line: lines.length,
    column: start.length + 1,
    text: start + restOfLine,
    cause: causeOf(text.slice(0, place).trimEnd(), rest),
  };
}

function causeOf(before: string, there: string): string | undefined {
  const hidden = invisibleCharacter(there.slice(0, 1));
  if (hidden !== undefined) return `it is the invisible character ${hidden}`;
  return CAUSES.find(([isBefore, isThere]) => isBefore.test(before) && isThere.test(there))?.[2];
}

/**
 * Moves the offset to the start of the wrong word. Parsers report such a word at or after its end, but people look at its
 * beginning.
 */
function beginningOf(text: string, offset: number): number {
  const before = text.slice(0, offset);
  const [word = ''] = /(?<=[\s:,[{])[-+]?\p{L}[\p{L}\p{N}_]*[^\p{L}\p{N}_"']?$/u.exec(before) ?? [];
  return /^[\r\n]/.test(text.slice(offset)) ? offset : offset - word.length;
}
