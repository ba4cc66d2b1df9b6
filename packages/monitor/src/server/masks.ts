/** Tracks whether the server masks variables with the placeholder `(hidden)`. If it does not, that text is an ordinary value. */
import { HIDDEN } from '@grevy/api/search';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';

/**
 * Masking is assumed until the server has responded, so that the placeholder `(hidden)` is never saved as if it were a variable's
 * real value.
 */
let serverHasMasks = true;

export function noteMasks(hasMasks: boolean): void {
  serverHasMasks = hasMasks;
}

export function hasMasks(): boolean {
  return serverHasMasks;
}

/** Whether a JSON text is exactly the placeholder of a masked value. */
export function isHiddenValue(json: string): boolean {
  return serverHasMasks && json === HIDDEN;
}

/** Whether a text contains the placeholder of a masked value anywhere, even inside a string. */
export function hasHiddenPart(text: string): boolean {
  return serverHasMasks && mayHaveHiddenPart(text);
}
