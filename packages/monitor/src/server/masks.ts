/** Whether the server masks variables. Without masks, `(hidden)` is ordinary text. */
import { HIDDEN } from '@grevy/api/search';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';

/** Until the server has answered, a placeholder must not be stored. */
let serverHasMasks = true;

export function noteMasks(hasMasks: boolean): void {
  serverHasMasks = hasMasks;
}

export function hasMasks(): boolean {
  return serverHasMasks;
}

/** Whether a JSON text is the placeholder of a whole value. */
export function isHiddenValue(json: string): boolean {
  return serverHasMasks && json === HIDDEN;
}

/** Whether a text has the placeholder anywhere, also inside a string. */
export function hasHiddenPart(text: string): boolean {
  return serverHasMasks && mayHaveHiddenPart(text);
}
