/** Who acts in a step of a test, for `started by()`, `completed by()` and task listeners. */
import { COMPLETED_BY, STARTED_BY } from '@grevy/feel/syntax';
import type { Sender } from '@grevy/protocol';
import { xmlText } from '@grevy/xml';

export interface ActorOption {
  /**
   * The username of a person who has signed in, or null for a program that has. Without it, the step is taken as on a server
   * without authentication.
   */
  readonly as?: string | null | undefined;
}

export function senderOf({ as }: ActorOption): Sender | undefined {
  if (as === undefined) return undefined;
  return as === null ? { kind: 'client', name: 'test' } : { kind: 'user', name: as };
}

/** Whether who acts may decide the path through these files. */
export function readsActors(files: readonly { readonly content: Uint8Array }[]): boolean {
  const call = new RegExp(`(${STARTED_BY}|${COMPLETED_BY})\\s*\\(`);
  return files.some(({ content }) => call.test(xmlText(content)));
}
