/** The extension property that says how long the instances of a process may run before an alert is raised. The engine ignores it. */

export const DEADLINE_PROPERTY = 'io.grevy:deadline';

/** Matches an ISO 8601 duration without years and months, which have no fixed length. */
const DURATION = /^P(?:(\d+)W)?(?:(\d+)D)?(?:T(?=\d)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+)S)?)?$/;
const UNITS_MS = [604_800_000, 86_400_000, 3_600_000, 60_000, 1_000];

/** Converts a deadline to milliseconds. Returns undefined unless the value is a positive ISO 8601 duration. */
export function deadlineMsOf(value: string): number | undefined {
  const amounts = DURATION.exec(value.trim())?.slice(1) ?? [];
  const durationMs = UNITS_MS.reduce((sum, unitMs, index) => sum + unitMs * Number(amounts[index] ?? 0), 0);
  return durationMs > 0 && Number.isSafeInteger(durationMs) ? durationMs : undefined;
}
