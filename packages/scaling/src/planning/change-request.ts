/** An operator's request to change the cluster, and the reasons for rejecting it (spec 35 §2, §4). */

export interface ChangeRequest {
  /** The wanted brokers. If this is undefined, the brokers stay as they are. */
  readonly brokers?: WantedBrokers | undefined;
  readonly partitionCount?: number | undefined;
  readonly replicationFactor?: number | undefined;
  /** Drops brokers that are down, without replacing their replicas. */
  readonly isForced?: boolean | undefined;
}

export type WantedBrokers =
  | { readonly ids: readonly number[] }
  /** The brokers with the ids 0 to `count - 1`, as in a StatefulSet. */
  | { readonly count: number }
  | { readonly add: readonly number[]; readonly remove: readonly number[] };

export interface Refusal {
  readonly kind: 'refused';
  /**
   * With `invalid`, the request must be corrected. With `conflict`, the cluster's state must change first. With `timed-out`, the
   * request may have been accepted.
   */
  readonly reason: 'invalid' | 'forbidden' | 'not-found' | 'conflict' | 'unavailable' | 'timed-out';
  /** A message that tells the operator what to do. */
  readonly message: string;
}

export function refusal(reason: Refusal['reason'], message: string): Refusal {
  return { kind: 'refused', reason, message };
}

export function isRefusal(outcome: object): outcome is Refusal {
  return 'kind' in outcome && outcome.kind === 'refused';
}
