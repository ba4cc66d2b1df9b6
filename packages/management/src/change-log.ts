/** Logs every request that may change something, so that the endpoints need not log it themselves (ADR 156). */
import type { IncomingMessage } from 'node:http';
import type { ManagementResponse } from './endpoint.js';
import { MAX_LOGGED_TEXT_LENGTH } from './limits.js';

export interface ChangeLogger {
  /** Logs a change. No log level and no rate limit should apply to these lines. */
  info(fields: object, message: string): void;
  /** Logs a denied request. Anybody can send any number of those. */
  warn(fields: object, message: string): void;
}

/** Runs a change and logs it. The first line is written beforehand, because the change may hang or end the process. */
export async function loggedChange(
  logger: ChangeLogger,
  request: IncomingMessage,
  body: unknown,
  change: () => ManagementResponse | Promise<ManagementResponse>,
): Promise<ManagementResponse> {
  const fields = fieldsOf(request);
  logger.info(
    { ...fields, body: shortened(JSON.stringify(body)) },
    'A change was requested on the management port',
  );
  let response: ManagementResponse | undefined;
  try {
    response = await change();
    return response;
  } finally {
    logger.info({ ...fields, status: response?.status ?? 500 }, 'A change on the management port has ended');
  }
}

export function logDenial(
  logger: ChangeLogger,
  request: IncomingMessage,
  { status }: ManagementResponse,
): void {
  logger.warn({ ...fieldsOf(request), status }, 'A request to the management port was denied');
}

/**
 * Returns the request's log fields. The URL is not truncated, because a caller could then push the endpoint's name out of the
 * logged part by repeating `/./` in the path.
 */
function fieldsOf({ method, url, socket, headers }: IncomingMessage): object {
  return {
    method,
    url,
    peer: socket.remoteAddress,
    forwardedFor: shortened(headers['x-forwarded-for']?.toString()),
  };
}

function shortened(text: string | undefined): string | undefined {
  return text?.slice(0, MAX_LOGGED_TEXT_LENGTH);
}
