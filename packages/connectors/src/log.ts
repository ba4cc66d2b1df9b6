/** The log that connectors write to for operators. Both a pino logger and `console` satisfy it. */
import { SimilarLines } from '@grevy/runtime/log-rate';
import { SYSTEM_RUNTIME } from '@grevy/runtime/system-runtime';

export interface Log {
  debug(message: string): void;
  info(message: string): void;
  warn(message: string): void;
  error(message: string): void;
}

/** A log whose every line passes through `rewrite`. */
export function rewritingLog(log: Log, rewrite: (message: string) => string): Log {
  return {
    debug: (message) => log.debug(rewrite(message)),
    info: (message) => log.info(rewrite(message)),
    warn: (message) => log.warn(rewrite(message)),
    error: (message) => log.error(rewrite(message)),
  };
}

/**
 * Wraps a log so that, after the first few, similar warnings and errors are counted instead of printed. Otherwise a service that
 * is down would cause the same line for every job.
 */
export function rateLimited(log: Log, stopped: AbortSignal): Log {
  const lines = new SimilarLines(SYSTEM_RUNTIME);
  stopped.addEventListener('abort', () => lines.flush());
  return {
    debug: (message) => log.debug(message),
    info: (message) => log.info(message),
    warn: (message) => lines.offer(message, (note) => log.warn(message + note)),
    error: (message) => lines.offer(message, (note) => log.error(message + note)),
  };
}
