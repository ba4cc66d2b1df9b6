/**
 * Validates every value that an exporter passes to the server, because a JavaScript exporter has no type checks. The server and
 * `PlayedExporter` share these checks.
 *
 * Invariant: an accepted position is an integer that the exporter can have seen, so storing it skips no record.
 */
import { inspect, types } from 'node:util';
import { messageOf } from '@grevy/protocol/message-of';
import type { BatchLimits, BatchResult, ExportedPosition, RefusedRecord } from './batch-exporter.js';
import type { ExporterLogger } from './exporter-context.js';
import { MAX_METADATA_BYTES } from './limits.js';
import type { RecordFilter } from './record-filter.js';

/** An exporter has returned or passed a wrong value. Another attempt would repeat the mistake, so the exporter stops. */
export class ExporterContractError extends Error {
  override readonly name = 'ExporterContractError';

  /**
   * Creates the error.
   * @param positionBeyondLog the wrong value, if it was a position that the log has not reached
   */
  constructor(
    message: string,
    readonly positionBeyondLog?: number,
  ) {
    super(message);
  }
}

const UPDATE = 'updateLastExportedRecordPosition()';

/**
 * Validates the values that one exporter passes to the server. Each method throws an `ExporterContractError` for a wrong value.
 */
export class ExporterChecks {
  /**
   * The last position of the log when exporting began. It is the highest position that the exporter can validly report from an
   * earlier run.
   */
  logEnd = Infinity;
  /**
   * A position that the exporter reported at an earlier start, and that was rejected because it was beyond the end of the log. It
   * stays invalid even if the log has since grown past it, because the exporter never saw those records.
   */
  rejectedPosition: number | undefined;
  /** The highest position that the exporter has received through `export`. */
  #received: number | undefined;
  #hasWarned = false;

  constructor(
    private readonly id: string,
    private readonly logger: ExporterLogger,
  ) {}

  filter(value: RecordFilter): RecordFilter {
    const { acceptType, acceptValue } = fieldsOf(value);
    if (typeof acceptType === 'function' && typeof acceptValue === 'function') return value;
    throw this.#error('the argument of setFilter()', 'the functions { acceptType, acceptValue }', value);
  }

  /** Returns the limits that apply after a call of `setBatchLimits`. */
  limits(value: Partial<BatchLimits>, before: BatchLimits): BatchLimits {
    const given = Object.entries(fieldsOf(value)).filter(
      ([name, limit]) => limit !== undefined && (name in before || name === 'waitingRecords'),
    );
    const limits = { ...before };
    for (const [name, limit] of given) {
      if (Number.isNaN(Number(limit))) throw this.#error(`'${name}' in setBatchLimits()`, 'a number', limit);
      Object.assign(limits, { [name]: Math.max(Number(limit), name === 'records' ? 1 : 0) });
    }
    return limits;
  }

  /**
   * Validates the result of a batch exporter's `open`, which is the last position that its target system has stored. Returns
   * undefined if `open` returned nothing.
   */
  targetPosition(value: unknown): ExportedPosition | undefined {
    if (value === undefined || value === null) return undefined;
    const { position, metadata } = fieldsOf(value);
    if (position === undefined)
      throw this.#error(
        'the result of open()',
        'undefined or { position: number, metadata?: Uint8Array }',
        value,
      );
    return {
      position: this.#position('the position from open()', position, -1),
      metadata: this.#returnedMetadata('open()', metadata),
    };
  }

  /**
   * Validates the result of `exportBatch`. A value without `metadata` or `refused` is accepted, because an exporter may simply
   * return the result of its last query.
   */
  batchResult(value: unknown, records: readonly { readonly position: number }[]): BatchResult {
    if (types.isUint8Array(value) || (Array.isArray(value) && value.some(isRefusal)))
      throw this.#error('the result of exportBatch()', 'undefined or { metadata, refused }', value);
    const fields = fieldsOf(value);
    const metadata = this.#returnedMetadata('exportBatch()', fields.metadata);
    const refused = this.#refused(fields.refused ?? [], records);
    return { ...(metadata && { metadata }), refused, ...(fields.isFinal === true && { isFinal: true }) };
  }

  /**
   * Validates the property `resumeAfter` of an error from `exportBatch`, and returns undefined if it is absent.
   * @param firstPosition the position of the batch's first record. Resuming at or after it would skip records.
   */
  resumePosition(error: unknown, firstPosition: number): number | undefined {
    const { resumeAfter } = fieldsOf(error);
    if (resumeAfter === undefined) return undefined;
    const subject = "'resumeAfter' in the error from exportBatch()";
    const position = this.#position(subject, resumeAfter, Infinity);
    if (position < firstPosition) return position;
    throw this.#error(subject, `below the batch's first position ${firstPosition}`, position);
  }

  /** Notes that a record is about to be passed to `export`. */
  receives(position: number): void {
    this.#received = Math.max(this.#received ?? position, position);
  }

  /**
   * Validates a position that the exporter has acknowledged, and returns the position to store. The result is capped at the
   * position of the last record that the exporter has received. If the exporter has received no record yet, that cap does not
   * apply.
   */
  acknowledgement(value: unknown, bytes: unknown, lastAcknowledged: number): ExportedPosition {
    const metadata = bytes === undefined || bytes === null ? undefined : this.metadata(UPDATE, bytes);
    // An exporter that flushes periodically may pass one of these values when its buffer is empty.
    if (value === undefined || value === null || value === -Infinity) {
      if (!this.#hasWarned)
        this.logger.warn(`${UPDATE} was called with ${value}, which acknowledges nothing.`);
      this.#hasWarned = true;
      return { position: -1, metadata };
    }
    const seen = Math.max(lastAcknowledged, this.#received ?? -1);
    const position = this.#position(`the position in ${UPDATE}`, value, seen);
    return { position: Math.min(position, this.#received ?? Infinity), metadata };
  }

  /**
   * Validates an exporter's metadata, and returns it as bytes.
   * @param callback the method that has returned or received the metadata
   */
  metadata(callback: string, value: unknown): Uint8Array {
    const bytes = Array.isArray(value) && value.every(isByte) ? Uint8Array.from(value) : value;
    const subject = `the metadata of ${callback}`;
    if (!types.isUint8Array(bytes))
      throw this.#error(subject, 'a Uint8Array, such as Buffer.from(JSON.stringify(state))', value);
    if (bytes.length <= MAX_METADATA_BYTES) return bytes;
    throw this.#error(subject, `at most ${MAX_METADATA_BYTES} bytes long (MAX_METADATA_BYTES)`, bytes.length);
  }

  /** Validates returned metadata. Strings and `ArrayBuffer`s are accepted too, because they can be stored without loss. */
  #returnedMetadata(callback: string, value: unknown): Uint8Array | undefined {
    if (value === undefined || value === null) return undefined;
    if (typeof value === 'string') return this.metadata(callback, Buffer.from(value));
    return this.metadata(callback, types.isArrayBuffer(value) ? Buffer.from(value) : value);
  }

  #refused(value: unknown, records: readonly { readonly position: number }[]): readonly RefusedRecord[] {
    if (Array.isArray(value) && value.length === 0) return [];
    const positions = new Set(records.map(({ position }) => position));
    if (Array.isArray(value) && value.every(isRefusal) && value.every((each) => positions.has(each.position)))
      return value.map(({ position, reason }) => ({ position, reason: messageOf(reason) }));
    const shape = 'a list of { position: number, reason: string } with positions of the batch';
    throw this.#error("'refused' from exportBatch()", shape, value);
  }

  /**
   * Validates a position that the exporter has passed or returned.
   * @param seen the highest position that is known to be valid
   */
  #position(subject: string, value: unknown, seen: number): number {
    if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < -1) {
      const advice =
        typeof value === 'string' || typeof value === 'bigint' ? ' Convert it with Number().' : '';
      throw this.#error(subject, "a whole number: a record's position, or -1 for none", value, advice);
    }
    if (value <= seen || (value <= this.logEnd && value !== this.rejectedPosition)) return value;
    const log =
      value > this.logEnd ? `ends at ${Math.max(seen, this.logEnd)}` : 'ended before it at an earlier start';
    const shape = `the position of a record that the exporter has received (the log ${log})`;
    const advice = ' The target may have the position of another partition or installation.';
    throw new ExporterContractError(this.#error(subject, shape, value, advice).message, value);
  }

  #error(subject: string, shape: string, value: unknown, advice = ''): ExporterContractError {
    const shown = inspect(value, { depth: 1, maxArrayLength: 3, maxStringLength: 40, breakLength: Infinity });
    // A large object, such as a database client, may contain credentials, so only its type is named.
    const found = shown.length <= 120 ? shown : `a large ${typeof value}`;
    return new ExporterContractError(
      `Exporter '${this.id}': expected ${subject} to be ${shape}, but it was ${found}.${advice}`,
    );
  }
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
}

function isRefusal(value: unknown): value is RefusedRecord {
  const { position, reason } = fieldsOf(value);
  return position !== undefined && reason !== undefined;
}

function isByte(value: unknown): value is number {
  return typeof value === 'number' && value === (value & 0xff);
}
