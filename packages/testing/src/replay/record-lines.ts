/** Reads records as exporters write them: one JSON object per line. */
import { EXACT_JSON, type JsonObject, type JsonValue } from '@grevy/client';

/** A record in JSON. Keys are texts here: beyond 2^53 a number would lose digits. */
export class RecordLine {
  constructor(private readonly record: JsonObject) {}

  /** `EVENT PROCESS_INSTANCE ELEMENT_ACTIVATED` */
  get kind(): string {
    return ['recordType', 'valueType', 'intent'].map((name) => String(this.record[name])).join(' ');
  }

  get position(): number {
    return Number(this.record['position']);
  }

  get sourcePosition(): number {
    return Number(this.record['sourceRecordPosition']);
  }

  get partitionId(): number {
    return Number(this.record['partitionId']);
  }

  get timestamp(): number {
    return Number(this.record['timestamp']);
  }

  get key(): string {
    return String(this.record['key']);
  }

  /** Of a command: the username of its sender, null for a program, and undefined if nobody has signed in. */
  get sendingUser(): string | null | undefined {
    const sender = new RecordLine({ value: this.record['authorizations'] ?? null });
    return sender.text('authorized_username') || (sender.text('authorized_client_id') ? null : undefined);
  }

  /** A field of the value as text; '' if it is not there. */
  text(name: string): string {
    const value = this.#value[name];
    return value === undefined || value === null || typeof value === 'object' ? '' : String(value);
  }

  number(name: string): number {
    return Number(this.#value[name] ?? 0);
  }

  /** A field that is a list of objects, each to be read as a record's value is. */
  objects(name: string): readonly RecordLine[] {
    const list = this.#value[name];
    return Array.isArray(list) ? list.map((value: JsonValue) => new RecordLine({ value })) : [];
  }

  /** A field that is an object, to be read as a record's value is. */
  object(name: string): RecordLine {
    return new RecordLine({ value: this.#value[name] ?? null });
  }

  /** Variables as JSON text, with all digits. */
  variables(): string {
    const variables = this.#value['variables'];
    return typeof variables === 'object' && variables !== null ? EXACT_JSON.stringify(variables) : '{}';
  }

  get #value(): JsonObject {
    const { value } = this.record;
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonObject) : {};
  }
}

export interface RecordLines {
  /** In log order, one partition after the other; a record that stands in the files twice counts once. */
  readonly records: readonly RecordLine[];
  /** The number of the last line, if it breaks off: the file was copied while a server wrote it, or after a crash. */
  readonly truncatedLine: number | undefined;
}

/** @throws SyntaxError with the number of the line that is no record */
export function readRecordLines(text: string): RecordLines {
  const lines = text.replace(/^\uFEFF/, '').split(/\r?\n/);
  const lastNumber = lines.findLastIndex((line) => line.trim() !== '') + 1;
  const found = new Map<string, RecordLine>();
  let truncatedLine: number | undefined;
  for (const [index, line] of lines.entries()) {
    if (line.trim() === '') continue;
    const value = parsed(line);
    if (value === undefined && index + 1 === lastNumber && found.size > 0 && mayBeTruncated(line)) {
      truncatedLine = lastNumber;
      break;
    }
    const record = new RecordLine(recordOf(value, index + 1));
    found.set(`${record.partitionId} ${record.position}`, record);
  }
  const records = [...found.values()].sort(
    (a, b) => a.partitionId - b.partitionId || a.position - b.position,
  );
  return { records, truncatedLine };
}

/** After a power failure, a file system may show zeros in place of what was written last. */
function mayBeTruncated(line: string): boolean {
  return line.startsWith('{') || line.startsWith('\0');
}

function parsed(line: string): unknown {
  try {
    return EXACT_JSON.parse(line);
  } catch {
    return undefined;
  }
}

function recordOf(value: unknown, number: number): JsonObject {
  if (typeof value === 'object' && value !== null && 'valueType' in value && 'value' in value) {
    return value as JsonObject;
  }
  throw new SyntaxError(
    `Line ${number} is no record. Expected the records of a server as lines of JSON, as "grevy start --records FILE" writes them.`,
  );
}
