/** Finds out why a sign-in at the issuer has failed, so that the page can tell the person what to do. */
import type { SignInProblem } from '@grevy/api/sign-in-problems';
import { type ErrorKind, errorReasonOf } from '@grevy/protocol/error-reason';
import { messageOf } from '@grevy/protocol/message-of';
import { problemOf } from '../problem.js';

/** The error of a sign-in whose problem is known where it is thrown. */
export class SignInFailure extends Error {
  constructor(
    readonly problem: SignInProblem,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

const PROBLEMS: Partial<Record<ErrorKind, SignInProblem>> = {
  USERNAME_UNVERIFIED: 'unverified',
  TOKEN_NAMES_NOBODY: 'nameless',
  SIGNING_KEYS_UNAVAILABLE: 'unreachable',
};

export function signInProblemOf(error: unknown): SignInProblem {
  if (error instanceof SignInFailure) return error.problem;
  const reason = errorReasonOf(messageOf(error));
  return (reason && PROBLEMS[reason.kind]) ?? (problemOf(error).status === 503 ? 'unavailable' : 'refused');
}

/** Extracts only the messages of an error for the log, because the library's error objects may contain tokens. */
export function causeOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const told = ['error', 'error_description'].map((name): unknown => Reflect.get(error, name));
  const cause = error.cause instanceof Error ? [causeOf(error.cause)] : [];
  return [error.message, ...told.filter((each) => typeof each === 'string'), ...cause].join(': ');
}
