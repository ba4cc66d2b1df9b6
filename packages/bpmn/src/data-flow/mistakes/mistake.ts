/** Defines a mistake in a model that does not prevent the model's deployment. */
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
    | 'interrupted-loop'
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
  /**
   * Whether the mistake is certain. If the project has no contract that declares its variables, most mistakes are only suspected,
   * because workers and clients can write any variable and activate any element.
   */
  readonly isCertain?: boolean;
  /**
   * Whether the model may be correct after all, because of a FEEL condition that the analysis cannot interpret. If so, the
   * mistake is at most a warning.
   */
  readonly isUnproven?: boolean | undefined;
}
