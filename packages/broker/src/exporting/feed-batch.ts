/**
 * A batch of the log in each record format that an exporter has requested. Each format is built once and shared by all exporters.
 */
import { ExportedRecord } from '@grevy/exporter-api';
import { decodeRecords } from '@grevy/log';
import { StoredRecords, type AnyRecord, type JsonDemand, type RecordFormat } from '@grevy/protocol';

/**
 * The form in which an exporter receives records: an export format, or `logged` for the records as they were decoded from the
 * log.
 */
export type RecordForm = RecordFormat | 'logged';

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
    this.firstPosition = records[0]?.position ?? 0;
    this.lastPosition = records.at(-1)?.position ?? 0;
  }

  logged(): readonly AnyRecord[] {
    return (this.#logged ??= decodeRecords(this.payload));
  }

  exported(format: RecordFormat): readonly ExportedRecord[] {
    return (this.#exported[format] ??= this.#read(format));
  }

  #read(format: RecordFormat): readonly ExportedRecord[] {
    const stored = new StoredRecords(this.payload, this.jsonDemands[format]);
    return stored.positions.map((_, index) => new ExportedRecord(stored, index));
  }
}
