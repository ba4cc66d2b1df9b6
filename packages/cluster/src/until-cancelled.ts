/** Stops waiting for something that cannot be cancelled itself. */

/** @throws the reason of `cancelled` as soon as that aborts; the work goes on, and its outcome is dropped */
export async function untilCancelled<T>(work: Promise<T>, cancelled: AbortSignal | undefined): Promise<T> {
  if (cancelled === undefined) return work;
  const aborted = new Promise<void>((resolve) => {
    if (cancelled.aborted) resolve();
    cancelled.addEventListener('abort', () => resolve(), { once: true });
  });
  await Promise.race([work, aborted]);
  cancelled.throwIfAborted();
  return work;
}
