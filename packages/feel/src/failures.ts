/**
 * The errors that abort a whole evaluation. They are thrown inside the package, and expression.ts turns them into a result with
 * `ok: false`, so that `evaluate` does not throw them.
 */

/**
 * A problem that Zeebe reports as a Java exception. `exception` is the class that the message names, such as
 * `java.lang.NumberFormatException`.
 */
export class UnexpectedFailure extends Error {
  override readonly name = 'UnexpectedFailure';

  constructor(
    readonly exception: string,
    readonly detail: string,
  ) {
    super(detail === '' ? exception : `${exception}: ${detail}`);
  }
}

/** A mistake in the expression itself, which no operator or function turns into null. */
export class FatalFailure extends Error {
  override readonly name = 'FatalFailure';
}

/** The error for an evaluation that has reached a limit in limits.ts, or has used up the caller's budget. */
export class LimitExceeded extends Error {
  override readonly name = 'LimitExceeded';
}
