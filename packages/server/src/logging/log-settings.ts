/** How the log of the server is written. */
import type { LoggerLevel } from '@grevy/management';

export interface LogSettings {
  /** The format of the log: readable lines, JSON lines, or JSON lines for Google's Stackdriver. */
  readonly format: 'text' | 'json' | 'stackdriver';
  /** Level of all loggers that have none of their own. */
  readonly level: LoggerLevel;
  /** Levels of single loggers, by name. */
  readonly levels: ReadonlyMap<string, LoggerLevel>;
  /** The service name and version that Stackdriver's lines contain. */
  readonly service: { readonly name: string; readonly version: string };
}
