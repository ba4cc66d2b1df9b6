/** Each partition has its own state for a batch operation. One of those states is shown for the whole operation (ADR 124). */

/**
 * The first of these states that any partition has is shown. An operation is therefore SUSPENDED, CANCELED or COMPLETED only when
 * no partition works on it any more, and all of its effects can be searched.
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
