/**
 * Finds the entries of `grevy.readModel.retentionOfProcess` that apply to a process. Retention periods are in milliseconds, and
 * null means for ever.
 */

/**
 * Reduces a process ID to its lower-case letters and digits, because the name of an environment variable preserves no more than
 * these.
 */
export function looseProcessId(processId: string): string {
  return processId.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '');
}

export function longerRetention(oneMs: number | null, otherMs: number | null): number | null {
  return oneMs === null || otherMs === null ? null : Math.max(oneMs, otherMs);
}

/**
 * Returns a function that gives the retention of a process. An entry also applies if its process ID differs only in case or
 * punctuation. Such an entry may be meant for another process, so it can only lengthen the retention.
 */
export function retentionByProcess(
  defaultMs: number | null,
  entries: readonly (readonly [processId: string, retentionMs: number | null])[],
): (processId: string) => number | null {
  const exact = new Map(entries);
  const longest = new Map<string, number | null>();
  for (const [processId, retentionMs] of entries) {
    const loose = looseProcessId(processId);
    longest.set(loose, longerRetention(retentionMs, retentionIn(longest, loose, 0)));
  }
  return (processId) =>
    longerRetention(
      retentionIn(exact, processId, defaultMs),
      retentionIn(longest, looseProcessId(processId), 0),
    );
}

function retentionIn(periods: ReadonlyMap<string, number | null>, key: string, otherwiseMs: number | null) {
  const retentionMs = periods.get(key);
  return retentionMs === undefined ? otherwiseMs : retentionMs;
}
