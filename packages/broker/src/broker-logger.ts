/** What the broker logs to; pino's loggers fit. */

export interface BrokerLogger {
  debug(fields: object, message: string): void;
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
}

/** Begins a line that is the only copy of a record which an exporter's target has refused. No rate limit may drop it. */
export const REFUSED_RECORD_PREFIX = 'Refused record: ';
