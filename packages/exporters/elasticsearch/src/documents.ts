/** Serializes records for a bulk request. Each record becomes an action line and a document line (spec 04 §B3). */
import type { ExportedRecord } from '@grevy/exporter-api';
import { JsonBytes, JsonPattern, type ValueType } from '@grevy/protocol';
import type { IndexNames } from './index-names.js';
import type { SequenceCounters } from './sequence-counters.js';

export class Documents {
  /**
   * Creates the body of a bulk request.
   * @param ends for each record, the offset in `lines` at which its lines end
   */
  constructor(
    readonly records: readonly ExportedRecord[],
    readonly lines: Uint8Array<ArrayBuffer>,
    private readonly ends: readonly number[],
    private readonly names: IndexNames,
  ) {}

  /** The index that a record goes into. */
  indexOf({ valueType, timestamp }: ExportedRecord): string {
    return this.names.index(valueType, timestamp);
  }

  halves(): readonly [Documents, Documents] {
    const middle = Math.ceil(this.records.length / 2);
    return [this.only((_, place) => place < middle), this.only((_, place) => place >= middle)];
  }

  only(isKept: (record: ExportedRecord, place: number) => boolean): Documents {
    const records = this.records.filter(isKept);
    if (records.length === this.records.length) return this;
    const lines = this.records.flatMap((record, place) =>
      isKept(record, place) ? [this.lines.subarray(this.ends[place - 1] ?? 0, this.ends[place])] : [],
    );
    let end = 0;
    const ends = lines.map(({ length }) => (end += length));
    return new Documents(records, Buffer.concat(lines), ends, this.names);
  }
}

/** The bytes that precede and follow each record of one value type and one day in a bulk request. */
interface Frame {
  readonly index: string;
  /** The bulk action line, with a placeholder for the record's position. */
  readonly start: JsonPattern;
  /** The end of the document, which adds the `sequence` field that readers need. */
  readonly end: JsonPattern;
}

export class DocumentWriter {
  readonly #names: IndexNames;
  readonly #partitionId: number;
  readonly #frames = new Map<ValueType, Frame>();
  /** The output buffer, which is reused for each request. */
  readonly #lines = new JsonBytes();

  constructor(names: IndexNames, partitionId: number) {
    this.#names = names;
    this.#partitionId = partitionId;
  }

  /** Serializes the records. The result is valid only until the next call, which reuses the buffer. */
  write(records: readonly ExportedRecord[], counters: SequenceCounters): Documents {
    const lines = this.#lines;
    const ends: number[] = [];
    lines.reset();
    for (const record of records) {
      const { start, end } = this.#frame(record);
      start.setInteger(0, record.position);
      lines.write(start.bytes);
      record.writeJson(lines);
      // Remove the record's closing brace, because the `sequence` field follows.
      lines.takeBack(1);
      end.setKey(0, counters.next(record.valueType, record.position));
      lines.write(end.bytes);
      ends.push(lines.length);
    }
    return new Documents(records, lines.bytes(), ends, this.#names);
  }

  #frame({ valueType, timestamp }: ExportedRecord): Frame {
    const index = this.#names.index(valueType, timestamp);
    const known = this.#frames.get(valueType);
    if (known?.index === index) return known;
    const id = this.#partitionId;
    const frame = {
      index,
      start: new JsonPattern([
        `{"index":{"_index":${JSON.stringify(index)},"_id":"${id}-`,
        `","routing":"${id}"}}\n`,
      ]),
      end: new JsonPattern([',"sequence":', '}\n']),
    };
    this.#frames.set(valueType, frame);
    return frame;
  }
}
