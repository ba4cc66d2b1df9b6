/** What people get wrong in JSON that they type or paste: the place as they see it, and the cause where it is a usual one. */
import { invisibleCharacter } from '@grevy/configuration/invisible-character';

/** What stands before the place, blanks left out; what stands there; and what is wrong then. */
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
  /** All of the line, as it is written. */
  readonly text: string;
  readonly cause: string | undefined;
}

/** @param offset where a reader saw the mistake */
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

/** Readers see a wrong word at its end, or one character later; people look at its beginning. */
function beginningOf(text: string, offset: number): number {
  const before = text.slice(0, offset);
  const [word = ''] = /(?<=[\s:,[{])[-+]?\p{L}[\p{L}\p{N}_]*[^\p{L}\p{N}_"']?$/u.exec(before) ?? [];
  return /^[\r\n]/.test(text.slice(offset)) ? offset : offset - word.length;
}
