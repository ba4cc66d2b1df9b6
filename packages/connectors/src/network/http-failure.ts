/** The errors of requests that got no usable response, with the codes that models test for (spec 34 §3.3). */
import { messageOf } from '@grevy/protocol/message-of';
import { HttpFailure } from '@grevy/runtime/outgoing';
import { ConnectorError, type ConnectorErrorOptions, ConnectorInputError } from '../errors.js';
import { FailedCall } from './failed-call.js';

const SILENCE = /^(?:no response within|the response was silent for) (.+)/;

interface Call {
  readonly method: string;
  readonly url: URL;
}

/** Returns the error for a timeout, or for a refused or broken connection. Models expect the code 408 for all of these. */
function unreachable({ method, url }: Call, reason: string, cause?: unknown): ConnectorError {
  const failure = `request to ${url.host} failed: ${reason}`;
  return new FailedCall(`The ${failure}`, { code: '408', cause }, `The ${method} ${failure}`);
}

function unusable({ method, url }: Call, fault: string, options: ConnectorErrorOptions): ConnectorError {
  const subject = `The response of ${url.host}`;
  return new FailedCall(`${subject} ${fault}`, options, `${subject} to a ${method} request ${fault}`);
}

/**
 * Returns the error for a response that is too large. It is not retried, because the target has done its work and would send as
 * much again.
 */
function responseTooLarge(call: Call, maxBytes: number): ConnectorError {
  return unusable(
    call,
    `is larger than ${maxBytes} bytes (MAX_RESPONSE_BYTES). The request was made, and is not repeated.`,
    { code: 'RESPONSE_TOO_LARGE', retries: 0 },
  );
}

export function failureOf(call: Call, error: unknown, maxBytes: number): ConnectorError {
  if (error instanceof ConnectorError) return error;
  if (!(error instanceof HttpFailure)) return unreachable(call, messageOf(error), error);
  // A `ConnectorError` as the cause means that the address guard has refused the connection.
  if (error.cause instanceof ConnectorError) return error.cause;
  switch (error.kind) {
    case 'invalid':
      return new ConnectorInputError(`The request to ${call.url.host} is not valid: ${error.reason}`);
    case 'tooLarge':
      return responseTooLarge(call, maxBytes);
    case 'unreadable':
      return unusable(call, `cannot be read: ${error.reason}`, { code: '500', cause: error });
    case 'timeout':
      // Do not change this message, because the error expressions in models may test for it.
      return unreachable(
        call,
        error.reason.replace(SILENCE, 'it timed out after $1 without a response'),
        error,
      );
    case 'unreachable':
      return unreachable(call, error.reason, error);
  }
}
