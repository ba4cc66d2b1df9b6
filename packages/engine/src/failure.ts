/**
 * A failure of the user's model or data, as a value. It becomes an incident (spec 10 §6); it is never thrown.
 * Exceptions are kept for bugs of the engine and follow the rule for unexpected errors (spec 10 §1.5).
 */
import type { ErrorType, Key } from '@grevy/protocol';

export class Failure {
  constructor(
    readonly errorType: ErrorType,
    readonly message: string,
    /** The scope whose variables must be fixed, if that is not the failed element itself. */
    readonly variableScopeKey?: Key,
  ) {}
}

export function isFailure(result: unknown): result is Failure {
  return result instanceof Failure;
}

export { invariant, InvariantError } from '@grevy/protocol';
