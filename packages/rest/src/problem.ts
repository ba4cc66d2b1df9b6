/** Errors as problem details (RFC 9457). Clients decide by the status and the title whether to retry. */
import { type ValidationError, validationErrorsText } from '@grevy/api';
import { GrpcError, PermanentError, StatusCode, TooManyAttemptsError } from '@grevy/gateway';
import type { CorrectionReason } from '@grevy/protocol/correction-reason';
import { messageOf } from '@grevy/protocol/message-of';
import { QueryError, QueryLimitError, ReadModelUnavailableError } from '@grevy/read-model';
import { MalformedFormError } from '@grevy/runtime/multipart';
import { StorageError } from './documents/object-storage.js';

export class Problem extends Error {
  override readonly name = 'Problem';

  constructor(
    readonly status: number,
    readonly title: string,
    detail: string,
    readonly headers: Readonly<Record<string, string>> = {},
    /** The cause in a form that programs can read. */
    readonly reason?: CorrectionReason,
  ) {
    super(detail);
  }
}

export const badRequest = (detail: string): Problem => new Problem(400, 'Bad Request', detail);
export const invalidArgument = (detail: string): Problem => new Problem(400, 'INVALID_ARGUMENT', detail);
export const forbidden = (detail: string): Problem => new Problem(403, 'FORBIDDEN', detail);
export const readOnlyServer = (): Problem =>
  forbidden('This server is read-only: it was started with --read-only.');
export const notFound = (detail: string): Problem => new Problem(404, 'NOT_FOUND', detail);
export const conflict = (detail: string): Problem => new Problem(409, 'INVALID_STATE', detail);
export const unavailable = (detail: string): Problem => new Problem(503, 'UNAVAILABLE', detail);
export const contentTooLarge = (detail: string, headers: Problem['headers'] = {}): Problem =>
  new Problem(413, 'Content Too Large', detail, headers);

/** Combines all validation errors of a request into one problem. */
export function problemOfValidationErrors(validationErrors: readonly ValidationError[]): Problem {
  const isUnreadable = validationErrors.some(({ kind }) => kind === 'unreadable');
  return (isUnreadable ? badRequest : invalidArgument)(validationErrorsText(validationErrors));
}

/** Converts an error to the problem that matches the gRPC gateway's status. An unexpected error becomes INTERNAL. */
export function problemOf(error: unknown): Problem {
  if (error instanceof Problem) return error;
  if (error instanceof PermanentError) return problemOf(error.overRest);
  if (error instanceof MalformedFormError) return badRequest(error.message);
  if (error instanceof QueryLimitError)
    return problemOf(new GrpcError(StatusCode[error.status], error.message));
  if (error instanceof QueryError) return invalidArgument(error.message);
  if (error instanceof ReadModelUnavailableError) return unavailable(error.message);
  if (error instanceof StorageError) {
    if (error.reason === 'read-only') return new Problem(409, 'INVALID_STATE', error.message);
    return new Problem(503, error.reason === 'full' ? 'RESOURCE_EXHAUSTED' : 'UNAVAILABLE', error.message);
  }
  if (error instanceof TooManyAttemptsError) {
    return new Problem(429, 'RESOURCE_EXHAUSTED', error.message, {
      'retry-after': String(error.retryAfterS),
    });
  }
  if (!(error instanceof GrpcError)) {
    const message = messageOf(error);
    return new Problem(
      500,
      'INTERNAL',
      `Unexpected error occurred during the request processing: ${message}`,
    );
  }
  const [status, title] = STATUS_OF_CODE[error.code];
  const headers = status === 401 ? { 'www-authenticate': 'Bearer' } : {};
  return new Problem(status, title, error.message, headers);
}

const STATUS_OF_CODE: Readonly<Record<StatusCode, readonly [status: number, title: string]>> = {
  [StatusCode.OK]: [500, 'INTERNAL'],
  [StatusCode.CANCELLED]: [500, 'INTERNAL'],
  // The gateway returns UNKNOWN if the engine's response was too large, which means that the request asked for too much.
  [StatusCode.UNKNOWN]: [400, 'INVALID_ARGUMENT'],
  [StatusCode.INVALID_ARGUMENT]: [400, 'INVALID_ARGUMENT'],
  [StatusCode.DEADLINE_EXCEEDED]: [504, 'DEADLINE_EXCEEDED'],
  [StatusCode.NOT_FOUND]: [404, 'NOT_FOUND'],
  [StatusCode.ALREADY_EXISTS]: [409, 'ALREADY_EXISTS'],
  [StatusCode.PERMISSION_DENIED]: [403, 'FORBIDDEN'],
  [StatusCode.RESOURCE_EXHAUSTED]: [503, 'RESOURCE_EXHAUSTED'],
  [StatusCode.FAILED_PRECONDITION]: [409, 'INVALID_STATE'],
  [StatusCode.ABORTED]: [502, 'ABORTED'],
  [StatusCode.INTERNAL]: [500, 'INTERNAL'],
  [StatusCode.UNIMPLEMENTED]: [404, 'NOT_FOUND'],
  [StatusCode.UNAVAILABLE]: [503, 'UNAVAILABLE'],
  [StatusCode.UNAUTHENTICATED]: [401, 'UNAUTHORIZED'],
};
