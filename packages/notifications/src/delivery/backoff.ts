/** A delay that doubles with each attempt, up to a limit. */

export function backoffMs(
  { firstMs, maxMs }: { readonly firstMs: number; readonly maxMs: number },
  attempts: number,
): number {
  return Math.min(firstMs * 2 ** (attempts - 1), maxMs);
}
