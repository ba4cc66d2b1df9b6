/** The errors that an S3 server reports, and which of them are worth a retry. */
import { xmlTexts } from './s3-xml.js';

/**
 * The statuses that are retried: a timeout, a conflict with a concurrent request, throttling, and an error in the body of a 200.
 */
const TRANSIENT_STATUSES: ReadonlySet<number> = new Set([200, 408, 409, 429]);

/** The error codes that are retried although they come with the status 400. */
const TRANSIENT_CODES: ReadonlySet<string> = new Set([
  'RequestTimeout',
  'IncompleteBody',
  'SlowDown',
  'Throttling',
  'ThrottlingException',
  'KMS.ThrottlingException',
]);
const EXPIRED_CODES: ReadonlySet<string> = new Set(['ExpiredToken', 'TokenRefreshRequired']);

const NOT_IMPLEMENTED = 501;

/** How much of a response without an error message is quoted. */
const EXCERPT_LENGTH = 200;

/** The error for an S3 response that reports a failure. */
export class S3StatusError extends Error {
  override readonly name = 'S3StatusError';
  /** The S3 error code, such as `NoSuchKey`. */
  readonly code: string | undefined;
  /** Whether this error followed a retry, in which case an earlier attempt may have taken effect. */
  isAfterRetry = false;

  /**
   * Creates the error from an S3 error response.
   * @param request the method and path of the request
   */
  constructor(
    request: string,
    readonly status: number,
    body: string,
    /** How long the server wants the client to wait. */
    readonly retryAfterMs = 0,
  ) {
    const [code] = xmlTexts(body, 'Code');
    const reason =
      xmlTexts(body, 'Message')[0] ?? (body.trim().slice(0, EXCERPT_LENGTH) || 'an empty response');
    super(`S3 refuses ${request} with ${status}: ${reason}${code === undefined ? '' : ` (${code})`}`);
    this.code = code;
  }

  get hasExpiredCredentials(): boolean {
    return EXPIRED_CODES.has(this.code ?? '');
  }

  get isTransient(): boolean {
    if (this.status >= 500) return this.status !== NOT_IMPLEMENTED;
    return (
      TRANSIENT_STATUSES.has(this.status) ||
      TRANSIENT_CODES.has(this.code ?? '') ||
      this.hasExpiredCredentials
    );
  }
}

/** Whether the body of a successful response is an error after all, or the page of a proxy or a console. */
export function isErrorDocument(body: string): boolean {
  return /^\s*(<\?xml[^>]*>\s*)?<(Error|html|!doctype html)[\s>]/i.test(body);
}

export function hasS3Code(error: unknown, code: string): boolean {
  return error instanceof S3StatusError && error.code === code;
}
