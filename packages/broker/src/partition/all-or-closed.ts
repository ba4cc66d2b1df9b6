/** Opens several resources together and closes them all if one fails, because an open resource would keep the process alive. */

/** Resolves to all opened resources. If any fails to open, this closes the others and rejects with the first error. */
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
