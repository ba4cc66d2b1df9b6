/** A batch of the log, in each form that an exporter has asked for. A form is made once for all exporters. */
import { ExportedRecord } from '@grevy/exporter-api';
import { decodeRecords } from '@grevy/log';
import { StoredRecords, type AnyRecord, type JsonDemand, type RecordFormat } from '@grevy/protocol';

/** `logged` stands for the decoded records as they are. */
export type RecordForm = RecordFormat | 'logged';

export class FeedBatch {
  readonly firstPosition: number;
  readonly lastPosition: number;
  readonly #exported: Partial<Record<RecordFormat, readonly ExportedRecord[]>> = {};
  #logged: readonly AnyRecord[] | undefined;

  /**
   * @param payload has at least one record
   * @param form is made at once
   * @throws {DecodeError} when the bytes are no records, or records of a newer version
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
