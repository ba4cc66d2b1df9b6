/**
 * Retries an export with backoff until the exporter takes the records (spec 04 §A5).
 *
 * Invariant: a record is skipped only after the target has refused it finally or the configured number of times, and the record
 * is in the file of refused records.
 */
import {
  ExporterContractError,
  RecordRefusedError,
  type ExportedRecord,
  type ExporterLogger,
} from '@grevy/exporter-api';
import type { BlockedExport } from '@grevy/management';
import { keyToText, type Runtime, type Timer } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { sleep } from '@grevy/runtime';
import { requestedPauseMs } from '@grevy/runtime/outgoing';
import { TargetBehind } from './delivery.js';
import type { ExportingTiming } from './exporting-timing.js';
import type { RefusalPolicy } from './refusal-policy.js';
import type { RefusedEntry, RefusedRecords } from './refused-records.js';

/** Signals that the target has refused some records of a batch and accepted the rest. */
export class RecordsRefused extends Error {
  constructor(
    readonly entries: readonly RefusedEntry[],
    /** See `BatchResult.isFinal`. */
    readonly isFinal: boolean,
  ) {
    super(entries.map(({ record, reason }) => `position ${record.position}: ${reason}`).join('; '));
  }
}

export interface RetryingExportOptions {
  readonly timing: ExportingTiming;
  readonly runtime: Runtime;
  readonly logger: ExporterLogger;
  readonly refusal: RefusalPolicy;
  readonly refusedRecords: RefusedRecords;
  /** Called with the details when the exporter gets stuck at a record, and with undefined when it continues. */
  readonly onBlocked: (blocked: BlockedExport | undefined) => void;
  /** Called with the number of records that were set aside as refused. */
  readonly onRefused: (count: number) => void;
  readonly stopped: AbortSignal;
}

export type ExportOutcome = 'taken' | 'refused' | 'stopped';

export class RetryingExport {
  readonly #options: RetryingExportOptions;
  #isBlocked = false;

  constructor(options: RetryingExportOptions) {
    this.#options = options;
  }

  /**
   * Retries an export until it succeeds, its records are set aside as refused, or exporting stops.
   * @param running the first attempt, which has already been started
   * @param again starts another attempt
   * @throws {ExporterContractError | TargetBehind} if an attempt throws such an error
   */
  async untilTaken(
    records: readonly [ExportedRecord, ...ExportedRecord[]],
    running: Promise<unknown>,
    again: () => Promise<unknown>,
  ): Promise<ExportOutcome> {
    const { stopped, refusal } = this.#options;
    let refusals = 0;
    for (let attempts = 1; ; attempts++) {
      const slow = this.#reportIfSlow(records[0], attempts);
      let failure: unknown;
      try {
        await running;
        this.#changeBlocked(undefined);
        return 'taken';
      } catch (error) {
        if (error instanceof ExporterContractError) throw error;
        failure = error;
        const refused = this.#refusedBy(error, records);
        const [record] = refused[0] === undefined ? records : [refused[0].record];
        this.#report(record, attempts, error);
        if (refused.length > 0) refusals += error instanceof RecordsRefused && error.isFinal ? Infinity : 1;
        if (refused.length > 0 && refusals >= refusal.tries && (await this.#keep(refused, attempts))) {
          this.#changeBlocked(undefined);
          return 'refused';
        }
      } finally {
        slow.cancel();
      }
      await this.#pause(attempts, requestedPauseMs(failure));
      if (failure instanceof TargetBehind) throw failure;
      if (stopped.aborted) return 'stopped';
      running = again();
    }
  }

  /**
   * Waits for a single attempt with records that were refused earlier, and sets aside the records that are refused again.
   * @throws {Error} the attempt's error, if it is not a refusal or the records cannot be set aside
   */
  async once(
    records: readonly [ExportedRecord, ...ExportedRecord[]],
    running: Promise<unknown>,
  ): Promise<void> {
    try {
      await running;
    } catch (error) {
      const refused = this.#refusedBy(error, records);
      if (refused.length === 0) throw error;
      await this.#setAside(refused);
    }
  }

  #refusedBy(
    error: unknown,
    records: readonly [ExportedRecord, ...ExportedRecord[]],
  ): readonly RefusedEntry[] {
    const { then } = this.#options.refusal;
    if (then === 'wait' || error instanceof ExporterContractError || error instanceof TargetBehind) return [];
    if (error instanceof RecordsRefused) return error.entries;
    const isRefusal = error instanceof Error && error.name === RecordRefusedError.name;
    if (records.length > 1 || (!isRefusal && then !== 'file-on-any-error')) return [];
    return [{ record: records[0], reason: messageOf(error) }];
  }

  /** Stores refused records. Returns false if that fails, in which case their export is retried. */
  async #keep(entries: readonly RefusedEntry[], attempts: number): Promise<boolean> {
    try {
      await this.#setAside(entries);
      return true;
    } catch (error) {
      const [first] = entries;
      const place = `Refused records cannot be written to ${this.#options.refusedRecords.place}`;
      if (first !== undefined) this.#report(first.record, attempts, `${place}: ${messageOf(error)}`);
      return false;
    }
  }

  async #setAside(entries: readonly RefusedEntry[]): Promise<void> {
    const { refusedRecords, runtime, logger, onRefused } = this.#options;
    await refusedRecords.add(entries, runtime.now());
    onRefused(entries.length);
    for (const { record, reason } of entries) {
      const { position, key, valueType, intent } = record.envelope;
      logger.error(
        `Record permanently refused by the target, exporting continues without it: position ${position}, ${valueType} ${intent}, ` +
          `key ${keyToText(key)}: ${reason}. It is kept in ${refusedRecords.place}; ` +
          '`grevy refused retry` exports it again',
      );
    }
  }

  #report({ position, envelope: { key } }: ExportedRecord, attempts: number, error: unknown): void {
    const message = messageOf(error);
    this.#options.logger.warn(`Error on exporting record with key ${keyToText(key)}: ${message}`);
    this.#changeBlocked({ position, attempts, message });
  }

  /** Reports an exporter that hangs as blocked, like one that fails. */
  #reportIfSlow({ position }: ExportedRecord, attempts: number): Timer {
    const { timing, runtime, logger } = this.#options;
    return runtime.after(timing.slowExportMs, () => {
      const message = `The exporter has not returned for ${timing.slowExportMs} ms`;
      logger.warn(`${message} from position ${position}`);
      this.#changeBlocked({ position, attempts, message });
    });
  }

  #pause(attempts: number, requestedMs: number): Promise<void> {
    const { timing, runtime, stopped } = this.#options;
    const delays = timing.retryDelaysMs;
    const delayMs = delays[Math.min(attempts, delays.length) - 1] ?? 0;
    return sleep(runtime, Math.max(delayMs, requestedMs), stopped);
  }

  #changeBlocked(blocked: BlockedExport | undefined): void {
    if (blocked === undefined && !this.#isBlocked) return;
    this.#isBlocked = blocked !== undefined;
    this.#options.onBlocked(blocked);
  }
}
