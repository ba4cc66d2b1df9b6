/** The secret with which sessions are sealed. Gateways that have the same one serve each other's sessions (ADR 73). */
import { randomBytes } from 'node:crypto';
import type { Bus, ClusterTopology } from '@grevy/protocol';
import { unavailable } from '../problem.js';

export interface SessionSecretSettings {
  /** A secret that seals session cookies in place of the secret of the installation. */
  readonly sessionSecret?: string | undefined;
  /** Where a broker keeps the secret of the installation; `session-secret` in its data directory by default. */
  readonly sessionSecretFile?: string | undefined;
}

/** Returns the current secret. It is called for every cookie, because a broker may later adopt the secret of its cluster. */
export type ReadSecret = () => Promise<string> | string;

/** Creates a secret that is never stored, for an API without a server around it. Its sessions end with the process. */
export function secretInMemory(): ReadSecret {
  const secret = randomBytes(32).toString('base64url');
  return () => secret;
}

/**
 * Mixes the ID of the last restore into the session secret, so that restoring a backup ends all sessions. Otherwise a session
 * that was signed out after the backup would be valid again, because the backup lacks the sign-out and a configured secret stays
 * the same.
 */
export function secretSinceRestore(readSecret: ReadSecret, bus: Pick<Bus, 'topology'>): ReadSecret {
  let known: ClusterTopology | undefined;
  return async () => {
    const secret = await readSecret();
    known = bus.topology() ?? known;
    if (known === undefined)
      throw unavailable('Sessions cannot be checked before a broker is reachable. Please try again later.');
    return known.restoreId === undefined ? secret : JSON.stringify([secret, known.restoreId]);
  };
}
