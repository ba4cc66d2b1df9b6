/** Stops waiting for something that cannot be cancelled itself. */

/**
 * Waits for `work` until `cancelled` aborts. The work then goes on, and its outcome is dropped.
 * @throws the abort reason of `cancelled`
 */
export async function untilCancelled<T>(work: Promise<T>, cancelled: AbortSignal | undefined): Promise<T> {
  if (cancelled === undefined) return work;
  let onAbort = (): void => undefined;
  const aborted = new Promise<void>((resolve) => (onAbort = resolve));
  if (cancelled.aborted) onAbort();
  cancelled.addEventListener('abort', onAbort);
  try {
    await Promise.race([work, aborted]);
  } finally {
    // The listener is removed, because it would keep the result of the work in memory for as long as the signal lives.
    cancelled.removeEventListener('abort', onAbort);
  }
  cancelled.throwIfAborted();
  return work;
}
