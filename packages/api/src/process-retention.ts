/** Which of the entries of `grevy.readModel.retentionOfProcess` apply to a process. Periods are milliseconds, or null for ever. */

/** What two spellings of a process ID have in common. The name of an environment variable keeps no more than this. */
export function looseProcessId(processId: string): string {
  return processId.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '');
}

export function longerRetention(oneMs: number | null, otherMs: number | null): number | null {
  return oneMs === null || otherMs === null ? null : Math.max(oneMs, otherMs);
}

/** An entry in another spelling may or may not mean the process, so it can lengthen the retention, but never shorten it. */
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
