/**
 * A failure represented as a FEEL value. Most constructs turn it into null with a warning. Lists, contexts and paths pass it on,
 * and `for` keeps it as an item. If it is the result of an expression, the evaluation fails.
 */
import { chargeString } from '../meter.js';
export class FeelError {
  constructor(readonly message: string) {
    chargeString(message.length);
  }
}

/** The error of a failed `assert`. Function calls propagate it instead of turning it into null. */
export class AssertionError extends FeelError {}
