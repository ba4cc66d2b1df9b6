/** All input or all output mappings of an element as one FEEL context expression (spec 10 §5.3.1). */
import type { FeelExpression } from '@grevy/feel';

export interface VariableMapping {
  /** The constructed expression; incident messages quote it. */
  readonly text: string;
  /** The compiled expression. It evaluates to a context with one entry for each target variable. */
  readonly compiled: FeelExpression;
  /**
   * The entries of the context that the mappings produce, each with the text of its expression. `mappedTargetsOf` splits them
   * into the individual mappings.
   */
  readonly targets: readonly { readonly name: string; readonly source: string }[];
  /** The secrets that input mappings refer to as `camunda.secrets.NAME` (spec 36 §7). */
  readonly secretNames: readonly string[];
  /** Whether the expression calls `caught error` (spec 11 §11.11.4). */
  readonly readsCaughtError: boolean;
}
