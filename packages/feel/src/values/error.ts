/**
 * A failure as a value. Most constructs turn it into null with a warning, lists, contexts and paths pass it on,
 * `for` keeps it as an item, and as the result of an expression it fails the evaluation.
 */
import { chargeString } from '../meter.js';
export class FeelError {
  constructor(readonly message: string) {
    chargeString(message.length);
  }
}

/** The error of a failed `assert`. Function calls propagate it instead of turning it into null. */
export class AssertionError extends FeelError {}
