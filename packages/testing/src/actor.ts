/** The actor of a test step, as `started by()`, `completed by()` and task listeners see it. */
import { COMPLETED_BY, STARTED_BY } from '@grevy/feel/syntax';
import type { Sender } from '@grevy/protocol';
import { xmlText } from '@grevy/xml';

export interface ActorOption {
  /**
   * The username of a signed-in person, or null for a signed-in program. If it is omitted, the step runs as on a server without
   * authentication.
   */
  readonly as?: string | null | undefined;
}

export function senderOf({ as }: ActorOption): Sender | undefined {
  if (as === undefined) return undefined;
  return as === null ? { kind: 'client', name: 'test' } : { kind: 'user', name: as };
}

/**
 * Whether any of the model files calls the FEEL function `started by()` or `completed by()`. If so, the path through the process
 * may depend on who performs a step.
 */
export function readsActors(files: readonly { readonly content: Uint8Array }[]): boolean {
  const call = new RegExp(`(${STARTED_BY}|${COMPLETED_BY})\\s*\\(`);
  return files.some(({ content }) => call.test(xmlText(content)));
}
