/** Recognizes the failure with which a gateway or a client yields a job that no handler has seen (spec 01 §4.1). */
import { type JobValue, YIELD_MESSAGES, YIELD_REASONS } from '@grevy/protocol';

/**
 * A gateway states its reason. Zeebe's `FailJob` has no field for one, so a client leaves the retries unchanged and begins its error
 * message as a gateway would.
 */
export function yieldReasonOf(job: JobValue, failure: JobValue): JobValue['yieldReason'] {
  if (failure.yieldReason !== 'NONE' || failure.retries !== job.retries) return failure.yieldReason;
  const isStated = (reason: JobValue['yieldReason']) =>
    reason !== 'NONE' && failure.errorMessage.startsWith(YIELD_MESSAGES[reason]);
  return YIELD_REASONS.find(isStated) ?? 'NONE';
}
