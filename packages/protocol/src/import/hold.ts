/** The rejection that clients get while the partitions are on hold for an import or an export (spec 37 §4). */
import type { RejectionType } from '../rejections.js';

const ON_HOLD = 'The server is on hold';

export function holdReason(isExport: boolean): string {
  return isExport
    ? `${ON_HOLD} for an export of its instances. It takes commands again when an administrator lifts the hold.`
    : `${ON_HOLD} for an import of running instances. It takes commands again when an administrator releases the import.`;
}

/**
 * Whether a rejection is caused by a hold. None of the rejection types denotes a temporary state, so gateways recognize a hold by
 * its reason text and respond with UNAVAILABLE.
 */
export function isHoldRejection(rejectionType: RejectionType, reason: string): boolean {
  return rejectionType === 'INVALID_STATE' && reason.startsWith(ON_HOLD);
}
