/** The secret with which sessions are sealed. Gateways that have the same one serve each other's sessions (ADR 73). */
import { randomBytes } from 'node:crypto';
import type { Bus, ClusterTopology } from '@grevy/protocol';
import { unavailable } from '../problem.js';

export interface SessionSecretSettings {
  /** Seals the cookies of sessions, instead of the secret of the installation. */
  readonly sessionSecret?: string | undefined;
  /** Where a broker keeps the secret of the installation; `session-secret` in its data directory by default. */
  readonly sessionSecretFile?: string | undefined;
}

/** It is called for every cookie, because a broker may still take over the secret of its cluster. */
export type ReadSecret = () => Promise<string> | string;

/** For an API without a server around it: its sessions end with the process. */
export function secretInMemory(): ReadSecret {
  const secret = randomBytes(32).toString('base64url');
  return () => secret;
}

/** A backup lacks the sign-outs after it, and a configured secret outlives a restore, so each restore changes the key. */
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
