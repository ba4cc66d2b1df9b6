/** The time zone of this machine, or UTC where it has none that the time zone database knows: `TZ=""`, `TZ=UTC+3`. */
import { readlinkSync } from 'node:fs';

export interface SystemZone {
  /** Of the time zone database. */
  readonly id: string;
  /** Whether UTC stands in for a zone that is not known. */
  readonly isSubstitute: boolean;
}

/** The last answer, and the variable that it was for: to ask the platform takes as long as the start of an engine. */
let last: { readonly variable: string | undefined; readonly zone: SystemZone } | undefined;

export function systemZone(): SystemZone {
  const variable = process.env['TZ'];
  if (last === undefined || last.variable !== variable) {
    last = { variable, zone: isUtc(variable) ? { id: 'UTC', isSubstitute: false } : zoneOfPlatform() };
  }
  return last.zone;
}

/** Most servers run in UTC, and they start without loading the time zone database. */
function isUtc(variable: string | undefined): boolean {
  if (variable !== undefined) return variable === 'UTC' || variable === 'Etc/UTC';
  try {
    return /\/zoneinfo\/(Etc\/)?UTC$/.test(readlinkSync('/etc/localtime'));
  } catch {
    return false;
  }
}

function zoneOfPlatform(): SystemZone {
  // The platform may have no name for it, whatever its types say.
  const id: string | undefined = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return isKnown(id) ? { id, isSubstitute: false } : { id: 'UTC', isSubstitute: true };
}

function isKnown(id: string | undefined): id is string {
  // Offsets such as `GMT-02:00` have the sign of POSIX, opposite to what a reader takes them for.
  if (id === undefined || /[+-]\d\d:/.test(id)) return false;
  try {
    return Intl.DateTimeFormat('en', { timeZone: id }).resolvedOptions().timeZone !== 'Etc/Unknown';
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}
