/** Opens several things together: what stayed open after a failure would keep the process alive. */

/** All of them, or the first failure after those that did open have been closed again. */
export async function allOrClosed<T extends { close(): Promise<void> }>(
  opening: readonly Promise<T>[],
): Promise<readonly T[]> {
  const results = await Promise.allSettled(opening);
  const opened = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failed = results.find((result) => result.status === 'rejected');
  if (failed === undefined) return opened;
  await Promise.all(opened.map((each) => each.close()));
  throw failed.reason;
}
