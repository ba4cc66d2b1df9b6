/**
 * Limits the rate of all warnings and errors of a server in one place, whichever component or thread writes them (ADR 127). A
 * component can therefore log a failure for each job, record, request or retry without flooding the log.
 */
import type { BrokerLogger } from '@grevy/broker/broker-logger';
import type { Logger } from '@grevy/gateway';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { SimilarLines } from '@grevy/runtime/log-rate';
import { errorReasonOf } from '@grevy/protocol/error-reason';

type FullLogger = Logger & BrokerLogger;

interface Loggers {
  readonly logger: FullLogger;
  readonly gatewayLogger?: Logger;
}

/** The fields that distinguish two lines with the same message. */
const TELLING_FIELDS = ['actor', 'cause', 'error', 'exporter'];

/** Starts a server with rate-limited loggers. Stopping it reports the suppressed lines that have not been reported yet. */
export async function withRateLimitedLogs<Handle extends { stop(): Promise<void> }>(
  { logger, gatewayLogger = logger }: Loggers,
  start: (loggers: Required<Loggers>) => Promise<Handle>,
): Promise<Handle> {
  const lines = new SimilarLines(SYSTEM_RUNTIME);
  const limited = { logger: rateLimited(logger, lines), gatewayLogger: rateLimited(gatewayLogger, lines) };
  const handle = await start(limited).catch((error: unknown) => {
    lines.flush();
    throw error;
  });
  let stopped: Promise<void> | undefined;
  return { ...handle, stop: () => (stopped ??= handle.stop().finally(() => lines.flush())) };
}

export function rateLimited(logger: Logger, lines: SimilarLines): FullLogger {
  const limit = (level: 'warn' | 'error') => (fields: object, message: string) => {
    // A partition without a directory for refused records writes them to the server's log. Such a line is never suppressed,
    // because it is the only copy of the record.
    if (errorReasonOf(message)?.kind === 'REFUSED_RECORD') return logger[level](fields, message);
    const telling = TELLING_FIELDS.map((name) => textOf(Reflect.get(fields, name)));
    lines.offer([level, message, ...telling].join(' '), (note) => logger[level](fields, message + note));
  };
  return {
    trace: (fields, message) => logger.trace(fields, message),
    debug: (fields, message) => logger.debug(fields, message),
    info: (fields, message) => logger.info(fields, message),
    warn: limit('warn'),
    error: limit('error'),
    isLevelEnabled: (level) => logger.isLevelEnabled?.(level) ?? true,
  };
}

/**
 * Returns the text of a field. It checks for `message` instead of the class, because an error from another process is a plain
 * object.
 */
function textOf(field: unknown): string {
  const text = typeof field === 'object' && field !== null && 'message' in field ? field.message : field;
  return typeof text === 'string' ? text : '';
}
