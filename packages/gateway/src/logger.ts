/** The logger interface that the gateway uses. A pino logger satisfies it. */
export interface Logger {
  trace(fields: object, message: string): void;
  debug(fields: object, message: string): void;
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
  /** Whether a level is logged. If a logger lacks this method, all levels count as enabled. */
  isLevelEnabled?(level: string): boolean;
}

const ignore = (): void => undefined;

/** Logs nothing. */
export const SILENT: Logger = { trace: ignore, debug: ignore, info: ignore, warn: ignore, error: ignore };
