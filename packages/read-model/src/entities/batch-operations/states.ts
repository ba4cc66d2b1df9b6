/** Each partition has a state of its own for a batch operation. One of them is shown for the whole (ADR 124). */

/**
 * The first of these that any partition has is shown. So an operation is SUSPENDED, CANCELED or COMPLETED only when no
 * partition works on it any more, and when all that it has done can be searched.
 */
export const STATES_BY_PRECEDENCE = [
  'ACTIVE',
  'CREATED',
  'SUSPENDED',
  'CANCELED',
  'FAILED',
  'COMPLETED',
] as const;
export type PartitionState = (typeof STATES_BY_PRECEDENCE)[number];

export const END_STATES: readonly string[] = ['CANCELED', 'FAILED', 'COMPLETED'] satisfies PartitionState[];
