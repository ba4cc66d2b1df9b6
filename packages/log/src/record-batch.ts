/** The payload of a batch: its records, one after the other, in the binary form of the protocol. */
import { BatchWriter, encodeRecord, type AnyRecord } from '@grevy/protocol';

const writer = new BatchWriter();

/** Encodes records into a new buffer, as the payload for `LogWriter.append`. */
export function encodeRecords(records: readonly AnyRecord[]): Uint8Array {
  writer.reset();
  for (const record of records) encodeRecord(writer, record);
  return writer.bytes().slice();
}

export { decodeRecords } from '@grevy/protocol';
