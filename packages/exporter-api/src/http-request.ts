/** Sends HTTP requests for exporters. Its errors say what went wrong, at which address, and how to fix it. */
import { messageOf } from '@grevy/protocol/message-of';
import { HttpFailure, sendRequest } from '@grevy/runtime/outgoing';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { MAX_RESPONSE_BYTES } from './limits.js';

export interface HttpRequest {
  readonly method: 'GET' | 'PUT' | 'POST';
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
  readonly timeoutMs: number;
  /** Aborts the request. Pass the batch's signal. */
  readonly signal: AbortSignal;
}

/** The server has responded with an unsuccessful HTTP status. */
export class HttpStatusError extends Error {
  override readonly name = 'HttpStatusError';
  constructor(
    readonly status: number,
    message: string,
    /** The server's own error text, without the address and advice that `message` adds. */
    readonly reason = '',
    /**
     * The retry delay that the server has requested. Before the broker retries an export, it waits that long (up to 10 minutes)
     * or for its own retry delay if that is longer.
     */
    readonly retryAfterMs?: number | undefined,
  ) {
    super(message);
  }
}

/** Advice for the operator, by HTTP status. */
const STATUS_ADVICE: Readonly<Record<number, string>> = {
  401: '. Check user, password or token in the arguments of the exporter',
  403: '. The user may not do this, or the server takes no writes, for instance because its disk is full',
  404: '. Check the address in the arguments of the exporter',
  405: '. Check the address in the arguments of the exporter',
};

const MAX_ANSWER_LENGTH = 500;

/**
 * Sends an HTTP request, and returns the body of a successful response. Redirects are not followed, because they would lose the
 * request's body.
 * @throws {HttpStatusError} for any other response
 * @throws {Error} if the server cannot be reached or is too slow
 */
export async function httpRequest(url: URL, request: HttpRequest): Promise<string> {
  const { timeoutMs: silenceTimeoutMs, ...message } = request;
  const options = { ...message, silenceTimeoutMs, maxResponseBytes: MAX_RESPONSE_BYTES, isRepeatable: true };
  const response = await sendRequest(url, options).catch((error: unknown) => {
    const limit = error instanceof HttpFailure && error.kind === 'tooLarge' ? ' (MAX_RESPONSE_BYTES)' : '';
    throw new Error(`${url.origin} cannot be reached: ${messageOf(error)}${limit}`, { cause: error });
  });
  const { status, retryAfterMs } = response;
  const body = new TextDecoder().decode(response.body);
  if (status >= 200 && status < 300) return body;
  const reason = reasonOf(body);
  throw new HttpStatusError(
    status,
    `${url.origin} answered ${status}: ${reason}${STATUS_ADVICE[status] ?? ''}`,
    reason,
    retryAfterMs,
  );
}

/** Extracts the error text from a response body, or returns the start of the body if it has no known error field. */
function reasonOf(text: string): string {
  const { error } = (tryParseJson(text) ?? {}) as {
    readonly error?: string | { readonly type?: string; readonly reason?: string };
  };
  if (typeof error === 'string') return error;
  if (error?.reason !== undefined) return `${error.type ?? 'error'}: ${error.reason}`;
  return text.trim().slice(0, MAX_ANSWER_LENGTH) || 'without a reason';
}
