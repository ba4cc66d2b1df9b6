/** Detects impossible dates, which `Date.parse` accepts: it reads 30 February as a day in March. */

/** Whether the day that an ISO 8601 text begins with exists, and its hour is below 24. */
export function isOnCalendar(text: string): boolean {
  const [, day, hour = '00'] = /^(\d{4}-\d\d-\d\d)(?:[Tt ](\d\d))?/.exec(text) ?? [];
  // Accept a year with a sign, which `toISOString` writes for years beyond 9999 or before 0.
  if (day === undefined) return /^[+-]\d{6}-/.test(text);
  const epochMs = Date.parse(`${day}T${hour}:00Z`);
  return !Number.isNaN(epochMs) && new Date(epochMs).toISOString().startsWith(day);
}
