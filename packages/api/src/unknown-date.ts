/**
 * Recognizes unknown start and creation dates. Camunda's API requires those dates, so an unknown one is reported as 1970-01-01.
 */
const UNKNOWN_DATE = '1970-01-01T00:00:00.000Z';

export function knownDate(date: string | null): string | null {
  return date === UNKNOWN_DATE ? null : date;
}
