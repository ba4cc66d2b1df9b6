/** Hides the copies of masked values in a JSON text, and leaves the rest of the text as it is. */
import { isStructure, STRUCTURE_TOKEN, unescaped } from './json-tokens.js';
import { HIDDEN } from './masked-names.js';

export interface Copies {
  hideIn(text: string): string;
  /** Whether a JSON text repeats a masked value in a string or a number. */
  areIn(json: string): boolean;
  /** Whether an object or a list equals a masked one. */
  isMaskedStructure(json: string): boolean;
  /**
   * Whether a scalar must be hidden as a precaution, because it may come from a masked object or list, although it cannot be
   * recognized as a copy.
   */
  mayBeCopy(scalar: string): boolean;
}

interface OpenStructure {
  /**
   * The offset at which the JSON object or array begins in the input. `shownFrom` is the index of its first piece in the masked
   * output.
   */
  readonly from: number;
  readonly shownFrom: number;
  hasCopyAsName: boolean;
}

/**
 * Hides the repetitions of masked values in a JSON text. In a string, only the repeated part is hidden, and a number is hidden
 * whole. If a property name repeats a masked value, its whole object is hidden, because a placeholder would look like an ordinary
 * name.
 */
export function withoutCopies(json: string, copies: Copies): string {
  const shown: string[] = [];
  const open: OpenStructure[] = [];
  let copiedUntil = 0;
  const hide = ({ shownFrom }: OpenStructure): void => void shown.splice(shownFrom, Infinity, HIDDEN);
  for (const { 0: token, 1: escaped, 2: colon, index } of json.matchAll(STRUCTURE_TOKEN)) {
    shown.push(json.slice(copiedUntil, index));
    copiedUntil = index + token.length;
    if (isStructure(token)) {
      open.push({ from: index, shownFrom: shown.length, hasCopyAsName: false });
      shown.push(token);
    } else if (token === '}' || token === ']') {
      shown.push(token);
      const closed = open.pop();
      if (closed === undefined) continue;
      if (closed.hasCopyAsName || copies.isMaskedStructure(json.slice(closed.from, copiedUntil)))
        hide(closed);
    } else if (colon === undefined) shown.push(scalarWithoutCopies(token, escaped, copies));
    else {
      shown.push(token);
      const owner = open.at(-1);
      if (owner !== undefined) owner.hasCopyAsName ||= copies.areIn(`"${escaped ?? ''}"`);
    }
  }
  // Objects are still open here only if the JSON text was truncated. Such an object is hidden too if one of its property names
  // repeats a masked value.
  const unfinished = open.find(({ hasCopyAsName }) => hasCopyAsName);
  if (unfinished !== undefined) hide(unfinished);
  return shown.join('');
}

function scalarWithoutCopies(token: string, escaped: string | undefined, copies: Copies): string {
  if (copies.mayBeCopy(token)) return HIDDEN;
  if (escaped === undefined) return copies.areIn(token) ? HIDDEN : token;
  // A truncated string may end in the middle of a masked value. An ellipsis is appended to mark the cut, so that the search also
  // recognizes such a partial value.
  const isCut = token.length < escaped.length + 2;
  const whole = isCut ? `${escaped.replace(/\\u[\da-f]{0,3}$/i, '')}…` : escaped;
  if (!copies.areIn(`"${whole}"`)) return token;
  const rest = JSON.stringify(copies.hideIn(unescaped(whole)));
  if (copies.areIn(rest)) return HIDDEN;
  return isCut ? rest.replace(/…?"$/, '') : rest;
}
