/**
 * The definition of a timer in the model (spec 12 §12.9). The files in `timer/` parse its text after the expression has been
 * evaluated.
 */
import type { Expression } from './expression.js';

export interface TimerDefinition {
  readonly kind: 'duration' | 'date' | 'cycle';
  /**
   * The timer's expression. A duration must evaluate to a FEEL duration or a string, a date to a date and time or a string, and a
   * cycle to a string.
   */
  readonly expression: Expression;
}
