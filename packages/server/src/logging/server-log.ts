/**
 * The log of the server: readable lines, or JSON for collectors. Lines are written at once, so none is lost at the end.
 */
import { pino, stdSerializers, type DestinationStream, type Logger, type LoggerOptions } from 'pino';
import { prettyFactory } from 'pino-pretty';
import { LogLevels } from './log-levels.js';
import type { LogSettings } from './log-settings.js';
import { stackdriverOptions } from './stackdriver-lines.js';

export interface ServerLog {
  /** The logger of a part of the server, such as `grevy.gateway`. */
  logger(name: string): Logger;
  /** The levels, which can be changed while the server runs. */
  readonly levels: LogLevels;
  /**
   * The logger for changes that are made through the management port. It ignores the log levels, because otherwise a change of
   * the levels could suppress its own log line.
   */
  readonly management: Logger;
}

/**
 * Creates the server's log.
 * @param destination where the lines are written; standard output by default
 */
export function serverLog(settings: LogSettings, destination?: DestinationStream): ServerLog {
  // Each child logger has its own level, so the root logger lets everything pass.
  const options: LoggerOptions = {
    level: 'trace',
    serializers: { error: stdSerializers.err },
    ...(settings.format === 'stackdriver' ? stackdriverOptions(settings.service) : {}),
  };
  const root = pino(options, destination ?? standardOutput(settings));
  const bindings = (name: string) =>
    settings.format === 'stackdriver' ? { context: { loggerName: name } } : { name };
  const levels = new LogLevels(settings, (name) => root.child(bindings(name)));
  return {
    levels,
    logger: (name) => levels.logger(name),
    management: root.child(bindings('grevy.management')),
  };
}

function standardOutput({ format }: LogSettings): DestinationStream {
  const output = pino.destination({ fd: 1, sync: true });
  // The output may be a file on a full disk. A line that cannot be written is kept, and goes out with the next one.
  output.on('error', () => undefined);
  if (format !== 'text') return output;
  const asText = prettyFactory({
    colorize: process.stdout.isTTY,
    translateTime: 'SYS:yyyy-mm-dd HH:MM:ss.l',
    ignore: 'pid,hostname',
  });
  return { write: (line) => void output.write(asText(line)) };
}
