/**
 * Finds the time zone of this machine. It falls back to UTC if the time zone database does not know the zone, as with `TZ=""` or
 * `TZ=UTC+3`.
 */
import { readlinkSync } from 'node:fs';

export interface SystemZone {
  /** The zone's ID in the time zone database. */
  readonly id: string;
  /** Whether UTC is used because the machine's zone is unknown. */
  readonly isSubstitute: boolean;
}

/** Caches the zone for the last value of `TZ`, because querying `Intl` takes as long as starting an engine. */
let last: { readonly variable: string | undefined; readonly zone: SystemZone } | undefined;

export function systemZone(): SystemZone {
  const variable = process.env['TZ'];
  if (last === undefined || last.variable !== variable) {
    last = { variable, zone: isUtc(variable) ? { id: 'UTC', isSubstitute: false } : zoneOfPlatform() };
  }
  return last.zone;
}

/** Detects UTC without loading the time zone database, which speeds up the start of most servers. */
function isUtc(variable: string | undefined): boolean {
  if (variable !== undefined) return variable === 'UTC' || variable === 'Etc/UTC';
  try {
    return /\/zoneinfo\/(Etc\/)?UTC$/.test(readlinkSync('/etc/localtime'));
  } catch {
    return false;
  }
}

function zoneOfPlatform(): SystemZone {
  // `Intl` may return undefined here, despite its type declaration.
  const id: string | undefined = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return isKnown(id) ? { id, isSubstitute: false } : { id: 'UTC', isSubstitute: true };
}

function isKnown(id: string | undefined): id is string {
  // A zone such as `GMT-02:00` is not accepted, because POSIX reads its sign the opposite way from what people expect.
  if (id === undefined || /[+-]\d\d:/.test(id)) return false;
  try {
    return Intl.DateTimeFormat('en', { timeZone: id }).resolvedOptions().timeZone !== 'Etc/Unknown';
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}
