/** A hit policy (DMN clause 8.2.10) turns the outputs of the matching rules into one result. */
import type { Outcome } from '../evaluation/outcome.js';
import type { OutputColumn, RuleOutput } from './rule-output.js';

export interface HitPolicy {
  /** Whether only the first matching rule's outputs are evaluated. */
  readonly firstMatchOnly: boolean;
  /** Computes the table's result. `outputs` is never empty, and is in the order of the rules. */
  decide(outputs: readonly RuleOutput[], columns: readonly OutputColumn[]): Outcome;
}
