/** Each partition has its own state for a batch operation. One of those states is shown for the whole operation (ADR 124). */

/**
 * The states of a batch operation, in order of precedence. The whole operation shows the first state that any of its partitions
 * has. It is therefore SUSPENDED, CANCELED or COMPLETED only when no partition works on it any more, and all its effects are
 * searchable.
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
