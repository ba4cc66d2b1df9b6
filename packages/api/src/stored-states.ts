/**
 * The states of jobs and user tasks in the history. The read model stores the index in these lists: append new names, never
 * reorder or remove one.
 */

export const STORED_JOB_STATES = [
  'CREATED',
  'COMPLETED',
  'CANCELED',
  'ERROR_THROWN',
  'FAILED',
  'RETRIES_UPDATED',
  'TIMED_OUT',
  'MIGRATED',
  'PRIORITY_UPDATED',
  'TIMEOUT_UPDATED',
] as const;

export const STORED_USER_TASK_STATES = [
  'CREATING',
  'CREATED',
  'ASSIGNING',
  'UPDATING',
  'COMPLETING',
  'COMPLETED',
  'CANCELING',
  'CANCELED',
] as const;
