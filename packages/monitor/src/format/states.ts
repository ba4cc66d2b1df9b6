/**
 * The display label of each state of an instance, an element, a batch operation or a batch item. "Canceled" is spelled as in the
 * API.
 */

export const STATE_WORDS = {
  active: 'Active',
  incident: 'Incident',
  completed: 'Completed',
  canceled: 'Canceled',
  unknown: 'Outcome unknown',
  waiting: 'Waiting',
  noWorker: 'No worker',
  pending: 'Pending',
  suspended: 'Suspended',
  failed: 'Failed',
  rejected: 'Rejected',
  skipped: 'Skipped',
} as const;
