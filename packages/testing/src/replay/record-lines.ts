/** Reads records as exporters write them: one JSON object per line. */
import { type AnyRecord, type ForeignRecord, membersOf, readForeignRecord, wholeJson } from '@grevy/protocol';

export interface RecordLines {
  /** The records in log order, partition by partition, without duplicates. */
  readonly records: readonly AnyRecord[];
  /** The number of the last line if it is incomplete, which happens if the file was copied during a write or after a crash. */
  readonly truncatedLine: number | undefined;
}

/**
 * Parses records from JSON lines.
 * @throws SyntaxError with the number of a line that is not a valid record
 */
export function readRecordLines(text: string): RecordLines {
  const lines = text.replace(/^\uFEFF/, '').split(/\r?\n/);
  const lastNumber = lines.findLastIndex((line) => line.trim() !== '') + 1;
  const found = new Map<string, AnyRecord>();
  let truncatedLine: number | undefined;
  for (const [index, line] of lines.entries()) {
    if (line.trim() === '') continue;
    const json = wholeJson(line, 'OBJECT');
    if (json === undefined && index + 1 === lastNumber && found.size > 0 && mayBeTruncated(line)) {
      truncatedLine = lastNumber;
      break;
    }
    const { record } = recordOf(json, index + 1);
    if (record !== undefined) found.set(`${record.partitionId} ${record.position}`, record);
  }
  const records = [...found.values()].sort(
    (a, b) => a.partitionId - b.partitionId || a.position - b.position,
  );
  return { records, truncatedLine };
}

/** Whether a line may be an incomplete record. After a power failure, a file system may show zeros in place of the last write. */
function mayBeTruncated(line: string): boolean {
  return line.startsWith('{') || line.startsWith('\0');
}

function recordOf(json: string | undefined, number: number): ForeignRecord {
  try {
    return readForeignRecord(membersOf(json ?? '{}'));
  } catch (cause) {
    throw new SyntaxError(
      `Line ${number} is no record. Expected the records of a server as lines of JSON, as "grevy start --records FILE" writes them.`,
      { cause },
    );
  }
}
