/** The errors of requests that got no usable response, with the codes that models test for (spec 34 §3.3). */
import { messageOf } from '@grevy/protocol/message-of';
import { ConnectorError, ConnectorInputError } from '../errors.js';

/** Models know every timeout and every connection that is refused or broken under this code. */
export function unreachable(url: URL, reason: string, cause?: unknown): ConnectorError {
  return new ConnectorError(`The request to ${url.host} failed: ${reason}`, { code: '408', cause });
}

export function unreadable(url: URL, reason: string, cause?: unknown): ConnectorError {
  return new ConnectorError(`The response of ${url.host} cannot be read: ${reason}`, { code: '500', cause });
}

/** The target has done its work, and would send as much again, so there is no retry. */
export function responseTooLarge(url: URL, maxBytes: number): ConnectorError {
  return new ConnectorError(
    `The response of ${url.host} is larger than ${maxBytes} bytes (MAX_RESPONSE_BYTES). The request was made, and is not repeated.`,
    { code: 'RESPONSE_TOO_LARGE', retries: 0 },
  );
}

export function failureOf(url: URL, error: unknown): ConnectorError {
  if (error instanceof ConnectorError) return error;
  // `fetch` wraps what went wrong.
  if (error instanceof TypeError && error.cause !== undefined) return failureOf(url, error.cause);
  const name = error instanceof Error ? error.name : '';
  if (name === 'InvalidArgumentError' || name === 'NotSupportedError') {
    return new ConnectorInputError(`The request to ${url.host} is not valid: ${messageOf(error)}`);
  }
  return (name === 'HTTPParserError' ? unreadable : unreachable)(url, messageOf(error), error);
}
