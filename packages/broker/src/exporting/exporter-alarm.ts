/** Logs an alarm when an exporter is blocked, has stopped or lags far behind, and logs its recovery. */
import type { ExporterStatus, ExportingStatus } from '@grevy/management';
import type { Runtime } from '@grevy/protocol';
import type { BrokerLogger } from '../broker-logger.js';
import type { ExporterDirector } from './exporter-director.js';
import { lagLevel } from './lag-policy.js';
import { PositionStoreAlarm } from './position-store-alarm.js';

/** The number of failed attempts at one record after which an exporter is reported as blocked. */
const ATTEMPTS_BEFORE_ALARM = 3;

export function watchExporters(
  director: ExporterDirector,
  partitionId: number,
  logger: BrokerLogger,
  runtime: Runtime,
): void {
  const alarms = new Map<string, ExporterAlarm>();
  const storeAlarm = new PositionStoreAlarm(partitionId, logger, runtime);
  director.onStatusChange(({ exporters, storeFailure }: ExportingStatus) => {
    for (const exporter of exporters) {
      const fields = { partitionId, exporter: exporter.id };
      const alarm = alarms.get(exporter.id) ?? new ExporterAlarm(fields, logger);
      alarms.set(exporter.id, alarm);
      alarm.report(exporter);
    }
    storeAlarm.report(storeFailure);
  });
}

/** Tracks which alarms have been logged for one exporter. */
class ExporterAlarm {
  #isBlocked = false;
  #hasFailed = false;
  #isGivenUp = false;
  #lagLevel = 0;

  constructor(
    private readonly fields: object,
    private readonly logger: BrokerLogger,
  ) {}

  report({ blocked, failure, gapAfter, isGivenUp = false, lagShare = 0 }: ExporterStatus): void {
    const { fields, logger } = this;
    if (blocked === undefined) {
      if (this.#isBlocked) logger.info(fields, 'The exporter is no longer blocked');
      this.#isBlocked = false;
    } else if (blocked.attempts >= ATTEMPTS_BEFORE_ALARM && !this.#isBlocked) {
      this.#isBlocked = true;
      logger.error(
        { ...fields, ...blocked },
        `The exporter is blocked at position ${blocked.position}: ${blocked.message}. ` +
          'Other exporters continue. The log grows, because it keeps the records that are not exported',
      );
    }
    // An exporter that stops at a gap logs that itself, and needs no restart.
    if (failure !== undefined && gapAfter === undefined && !this.#hasFailed) {
      this.#hasFailed = true;
      logger.error(
        { ...fields, failure },
        'The exporter has stopped until the server is restarted. Other exporters continue. The log grows, because it keeps the records that are not exported',
      );
    }
    if (isGivenUp && !this.#isGivenUp) {
      this.#isGivenUp = true;
      logger.error(
        fields,
        'The exporter was too far behind and is disabled until the server is restarted: the log no longer keeps records for it, and its target will miss records',
      );
    }
    const level = lagLevel(lagShare);
    if (level > this.#lagLevel) {
      const percent = Math.floor(lagShare * 100);
      logger.warn(
        { ...fields, lagShare },
        `The log keeps ${percent} % of the records that it may keep for this exporter (grevy.exporting.maxLag)`,
      );
    }
    this.#lagLevel = level;
  }
}
