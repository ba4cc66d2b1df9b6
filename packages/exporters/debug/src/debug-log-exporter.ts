/**
 * Writes every record to the server's log, for tests (spec 04 §B). As in Zeebe, it never acknowledges a record, so the
 * partition's log grows while this exporter is configured.
 */
import type { ExportedRecord, Exporter, ExporterContext, ExporterLogger } from '@grevy/exporter-api';
import { indentedJson } from './indented-json.js';

/** Maps Zeebe's log level names to the levels of the exporter's logger. */
const LEVELS: Readonly<Record<string, keyof ExporterLogger>> = {
  trace: 'debug',
  debug: 'debug',
  info: 'info',
  warn: 'warn',
  error: 'error',
};

export class DebugLogExporter implements Exporter {
  #log: (message: string) => void = () => undefined;
  #isPretty = false;

  /**
   * Reads the arguments `logLevel` and `prettyPrint`.
   * @throws Error if the log level is unknown
   */
  configure({ configuration, logger }: ExporterContext): void {
    const { logLevel, prettyPrint } = configuration.instantiate({ logLevel: 'debug', prettyPrint: false });
    const level = LEVELS[logLevel.toLowerCase()];
    if (level === undefined) {
      throw new Error(
        `Expected argument 'logLevel' to be one of ${Object.keys(LEVELS).join(', ')}, but was ${logLevel}.`,
      );
    }
    this.#log = (message) => logger[level](message);
    this.#isPretty = prettyPrint;
  }

  open(): void {
    this.#log('Debug exporter opened');
  }

  export(exported: ExportedRecord): void {
    const json = exported.toJson();
    this.#log(this.#isPretty ? indentedJson(json) : json);
  }

  close(): void {
    this.#log('Debug exporter closed');
  }
}
