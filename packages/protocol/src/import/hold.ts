/** The rejection that clients get while the partitions are on hold for an import or an export (spec 37 §4). */
import { errorMessageOf, errorReasonOf } from '../error-reason.js';
import type { RejectionType } from '../rejections.js';

export function holdReason(isExport: boolean): string {
  return errorMessageOf(
    'ON_HOLD',
    isExport
      ? 'an export of its instances. It takes commands again when an administrator lifts the hold.'
      : 'an import of running instances. It takes commands again when an administrator releases the import.',
  );
}

/**
 * Whether a command was rejected because the engine is on hold for an import or export. No rejection type means "try again
 * later", so gateways recognize this case by its reason, and respond with UNAVAILABLE.
 */
export function isHoldRejection(rejectionType: RejectionType, reason: string): boolean {
  return rejectionType === 'INVALID_STATE' && errorReasonOf(reason)?.kind === 'ON_HOLD';
}
