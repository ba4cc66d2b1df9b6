/** What an operator asks for, and why it may be refused (spec 35 §2, §4). */

export interface ChangeRequest {
  /** Undefined keeps the brokers. */
  readonly brokers?: WantedBrokers | undefined;
  readonly partitionCount?: number | undefined;
  readonly replicationFactor?: number | undefined;
  /** Drops brokers that are down, without replacing their replicas. */
  readonly isForced?: boolean | undefined;
}

export type WantedBrokers =
  | { readonly ids: readonly number[] }
  /** The ids from 0 to below it, as a StatefulSet has them. */
  | { readonly count: number }
  | { readonly add: readonly number[]; readonly remove: readonly number[] };

export interface Refusal {
  readonly kind: 'refused';
  /** `invalid`: the request has to change. `conflict`: the cluster has to. `timed-out`: it may have been accepted. */
  readonly reason: 'invalid' | 'forbidden' | 'not-found' | 'conflict' | 'unavailable' | 'timed-out';
  /** Says what to do. */
  readonly message: string;
}

export function refusal(reason: Refusal['reason'], message: string): Refusal {
  return { kind: 'refused', reason, message };
}

export function isRefusal(outcome: object): outcome is Refusal {
  return 'kind' in outcome && outcome.kind === 'refused';
}
