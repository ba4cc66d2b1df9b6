/** Ends long-running calls when the credentials or permissions with which they were made are no longer valid. */
import type { Runtime } from '@grevy/protocol';
import type { AccessLifetime } from '../caller.js';
import { bearerTokenExpired } from '../errors.js';
import { type GrpcError, StatusCode } from '../grpc/status.js';
import { MAX_TIMER_MS } from '../limits.js';

/** How long the caller's token is still valid; infinite without a token. */
export function tokenTimeLeftMs({ expiresAtMs = Infinity }: AccessLifetime, runtime: Runtime): number {
  return Math.max(0, expiresAtMs - runtime.now());
}

/**
 * Calls the listener once, when the caller's access changes or its token expires (after `MAX_TIMER_MS` at the latest).
 * @returns a function that removes the listener
 */
export function onAccessEnd(
  caller: AccessLifetime,
  runtime: Runtime,
  listener: (reason: GrpcError) => void,
): () => void {
  const cancel = (): void => {
    timer?.cancel();
    stopWatching?.();
  };
  const end = (reason: GrpcError): void => {
    cancel();
    listener(reason);
  };
  const timeLeftMs = Math.min(tokenTimeLeftMs(caller, runtime), MAX_TIMER_MS);
  const timer =
    caller.expiresAtMs === undefined ? undefined : runtime.after(timeLeftMs, () => end(bearerTokenExpired()));
  const stopWatching = caller.onAccessChange?.(end);
  return cancel;
}

/**
 * Resolves with the result of a running call, or rejects if the caller loses a right before that. If the caller only gains a
 * right, the call is not aborted, because it cannot be repeated.
 */
export function unlessRevoked<Result>(caller: AccessLifetime, result: Promise<Result>): Promise<Result> {
  if (caller.onAccessChange === undefined) return result;
  return new Promise((resolve, reject) => {
    const stopWatching = caller.onAccessChange?.((reason) => {
      if (reason.code !== StatusCode.UNAVAILABLE) reject(reason);
    });
    void result.then(resolve, reject).finally(stopWatching);
  });
}
