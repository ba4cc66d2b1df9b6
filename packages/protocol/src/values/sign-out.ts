/** SIGN_OUT (ADR 73): a browser's session has ended, so its cookie is refused. Only partition 1 has these records. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const signOut = object((field) => ({
  /** The ID of the session. It is not secret, because a cookie cannot be forged from it. */
  sessionId: field.string(''),
  /**
   * The time by which all cookies of the session will have expired. In QUERIED, it is 0 if the session has not been signed out.
   */
  expiresAt: field.long(0),
}));
export type SignOutValue = Infer<typeof signOut>;

export const signOutIntents = {
  CREATE: command(0),
  CREATED: event(1),
  EXPIRED: event(2),
  /**
   * Asks whether a user's session has been signed out. The partition's leader responds from its state, and writes nothing to the
   * log.
   */
  QUERY: command(3),
  QUERIED: event(4),
} as const;
