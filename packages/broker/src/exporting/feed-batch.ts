/**
 * A batch of the log in each record format that an exporter has requested. Each format is built once and shared by all exporters.
 */
import { ExportedRecord } from '@grevy/exporter-api';
import {
  decodeStoredRecords,
  lastPositionOf,
  StoredRecords,
  type AnyRecord,
  type JsonDemand,
  type RecordFormat,
} from '@grevy/protocol';

/**
 * The form in which an exporter receives records: an export format, or `logged` for the records as they were decoded from the
 * log.
 */
export type RecordForm = RecordFormat | 'logged';

/** The last position that a record takes, in either form. Only a logged record can take several. */
export function lastPositionIn(record: AnyRecord | ExportedRecord): number {
  return record instanceof ExportedRecord ? record.position : lastPositionOf(record);
}

export class FeedBatch {
  readonly firstPosition: number;
  readonly lastPosition: number;
  readonly #exported: Partial<Record<RecordFormat, readonly ExportedRecord[]>> = {};
  #logged: readonly AnyRecord[] | undefined;

  /**
   * Decodes a batch of log records for the exporters.
   * @param payload the encoded batch, which must contain at least one record
   * @param form the record format to decode now. Other formats are decoded on demand.
   * @throws {DecodeError} if the bytes are not records, or are records of a newer version
   */
  constructor(
    readonly payload: Uint8Array,
    form: RecordForm,
    private readonly jsonDemands: Readonly<Record<RecordFormat, JsonDemand>>,
  ) {
    const records = form === 'logged' ? this.logged() : this.exported(form);
    const last = records.at(-1);
    this.firstPosition = records[0]?.position ?? 0;
    this.lastPosition = last === undefined ? 0 : lastPositionIn(last);
  }

  /** The records as the log stores them, where the variables of a start may be one record (ADR 380). */
  logged(): readonly AnyRecord[] {
    return (this.#logged ??= decodeStoredRecords(this.payload));
  }

  exported(format: RecordFormat): readonly ExportedRecord[] {
    return (this.#exported[format] ??= this.#read(format));
  }

  #read(format: RecordFormat): readonly ExportedRecord[] {
    const stored = new StoredRecords(this.payload, this.jsonDemands[format]);
    return stored.positions.map((_, index) => new ExportedRecord(stored, index));
  }
}
