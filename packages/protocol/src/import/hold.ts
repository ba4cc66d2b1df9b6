/** The rejection that clients get while the partitions are on hold for an import or an export (spec 37 §4). */
import type { RejectionType } from '../rejections.js';

const ON_HOLD = 'The server is on hold';

export function holdReason(isExport: boolean): string {
  return isExport
    ? `${ON_HOLD} for an export of its instances. It takes commands again when an administrator lifts the hold.`
    : `${ON_HOLD} for an import of running instances. It takes commands again when an administrator releases the import.`;
}

/**
 * Whether a command was rejected because the engine is on hold for an import or export. No rejection type means "try again
 * later", so gateways recognize this case by the reason's text, and respond with UNAVAILABLE.
 */
export function isHoldRejection(rejectionType: RejectionType, reason: string): boolean {
  return rejectionType === 'INVALID_STATE' && reason.startsWith(ON_HOLD);
}
