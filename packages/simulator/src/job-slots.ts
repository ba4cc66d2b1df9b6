/** Tells the oracles of `maxActive` when a job no longer counts as active (spec 38 §4). */
import { KEPT_JOB_RESULTS } from '@grevy/protocol';

const DEACTIVATIONS: readonly string[] = [
  'COMPLETED',
  'CANCELED',
  'FAILED',
  'ERROR_THROWN',
  'TIMED_OUT',
  'YIELDED',
  // The worker is done with such a job, although its result takes effect only at the resumption (spec 36 §2.2).
  ...KEPT_JOB_RESULTS,
];

/** Whether no worker has the job after a JOB event with this intent. */
export function freesSlot(intent: string): boolean {
  return DEACTIVATIONS.includes(intent);
}
