/** A call that stays open must not outlive the token with which it was made. */
import type { Runtime } from '@grevy/protocol';
import type { Identified } from '../caller.js';
import { MAX_TIMER_MS } from '../limits.js';

/** How long the caller's token is still valid; infinite without a token. */
export function tokenTimeLeftMs({ expiresAtMs = Infinity }: Identified, runtime: Runtime): number {
  return Math.max(0, expiresAtMs - runtime.now());
}

/**
 * Calls the listener when the caller's token expires, or after the longest time that a timer can wait.
 * @returns what cancels that
 */
export function onTokenExpiry(caller: Identified, runtime: Runtime, listener: () => void): () => void {
  if (caller.expiresAtMs === undefined) return () => undefined;
  const timer = runtime.after(Math.min(tokenTimeLeftMs(caller, runtime), MAX_TIMER_MS), listener);
  return () => timer.cancel();
}
