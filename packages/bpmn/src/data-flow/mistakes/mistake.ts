/** A mistake in a model that deploys. */
import type { Place } from '../scope.js';

export interface Mistake {
  readonly kind:
    | 'unknown-variable'
    | 'unused-variable'
    | 'impossible-comparison'
    | 'wrong-type'
    | 'unreachable'
    | 'missing-flow'
    | 'overlapping-conditions'
    | 'ungrouped-test'
    | 'decision-table'
    | 'unread-decision'
    | 'stale-copy'
    | 'shared-variable'
    | 'overwritten-input'
    | 'input-order'
    | 'copied-collection'
    | 'incomplete'
    | 'uncaught-event'
    | 'missing-equals-sign'
    | 'form-property'
    | 'form-dialect'
    | 'unwritten'
    | 'read-before-write'
    | 'type-mismatch'
    | 'impossible-option'
    | 'missing-input'
    | 'undeclared'
    | 'unused-entry';
  readonly place: Place;
  readonly message: string;
  /** The IDs of the elements that lead to the mistake. */
  readonly path?: readonly string[];
  /** Without a contract, workers and clients can write any variable and activate any element, so most mistakes are only suspected. */
  readonly isCertain?: boolean;
  /** A condition that the analysis does not understand may make the model right, so this is at most a warning. */
  readonly isUnproven?: boolean | undefined;
}
