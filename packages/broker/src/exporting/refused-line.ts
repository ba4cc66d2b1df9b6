/** One line of a file of refused records: `{"refusedAt":…,"reason":"…","record":{…}}`. */
import type { ExportedRecord } from '@grevy/exporter-api';
import { documentEntries, recordFromJson, type AnyRecord, type JsonDocument } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { tryParseJson } from '@grevy/protocol/try-parse-json';

export const REFUSED_LINE_START = '{"refusedAt":';

export function refusedLine(record: ExportedRecord, reason: string, nowMs: number): string {
  return `${REFUSED_LINE_START}${nowMs},"reason":${JSON.stringify(reason)},"record":${record.toJson()}}`;
}

/**
 * Parses the record in a line of a file of refused records.
 * @throws {Error} if the line was not written by `refusedLine`, or has been reformatted
 */
export function recordOfRefusedLine(line: string): AnyRecord {
  try {
    const members = new Map(documentEntries(withoutTornStart(line) as JsonDocument));
    return recordFromJson(members.get('record') ?? '');
  } catch (cause) {
    const reason = messageOf(cause);
    throw new Error(`A line of the file of refused records cannot be read: ${reason}`, { cause });
  }
}

/**
 * Removes an incomplete record from the start of a line. A stored file has one there if a record was appended to a line that a
 * crash had cut off. That record is not lost, because it was exported again after the crash.
 */
function withoutTornStart(line: string): string {
  for (let start = 0; start !== -1; start = line.indexOf(REFUSED_LINE_START, start + 1)) {
    if (tryParseJson(line.slice(start)) !== undefined) return line.slice(start);
  }
  throw new Error('it is not JSON');
}
