/** Reads records as exporters write them: one JSON object per line. */
import {
  canonicalJson,
  keyToText,
  membersOf,
  readForeignRecord,
  valueTypeDescription,
  type AnyRecord,
  type ForeignRecord,
  type Key,
} from '@grevy/protocol';
import type { AnyObjectSchema } from '@grevy/protocol/schema';

/** The fields of a value by name, for code that treats several value types alike. Keys are texts here. */
export class RecordFields {
  constructor(
    private readonly schema: AnyObjectSchema | undefined,
    private readonly values: object,
  ) {}

  /** A field as text; '' if it is not there. */
  text(name: string): string {
    const { kind, value } = this.#field(name);
    // The schema says what the value is.
    if (kind?.name === 'key') return keyToText(value as Key);
    if (value instanceof Uint8Array) return Buffer.from(value).toString('base64');
    return ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : '';
  }

  number(name: string): number {
    return Number(this.#field(name).value ?? 0);
  }

  /** A field that is a list of objects. */
  objects(name: string): readonly RecordFields[] {
    const { kind, value } = this.#field(name);
    if (kind?.name !== 'list' || kind.element.name !== 'object' || !Array.isArray(value)) return [];
    const { schema } = kind.element;
    return value.map((item: object) => new RecordFields(schema, item));
  }

  /** A field that is an object or a document. */
  object(name: string): RecordFields {
    const { kind, value } = this.#field(name);
    if (kind?.name === 'object') return new RecordFields(kind.schema, value as object);
    return new RecordFields(
      undefined,
      kind?.name === 'document' ? (JSON.parse(String(value)) as object) : {},
    );
  }

  /** Variables as JSON text, with all digits. */
  variables(): string {
    const { kind, value } = this.#field('variables');
    return kind?.name === 'document' ? String(value) : '{}';
  }

  #field(name: string) {
    const value: unknown = Reflect.get(this.values, name);
    return { kind: this.schema?.fields.find(([each]) => each === name)?.[1].kind, value };
  }
}

export class RecordLine extends RecordFields {
  /** `EVENT PROCESS_INSTANCE ELEMENT_ACTIVATED` */
  readonly kind: string;
  readonly position: number;
  readonly sourcePosition: number;
  readonly partitionId: number;
  readonly timestamp: number;
  readonly key: string;
  /** Of a command: the username of its sender, null for a program, and undefined if nobody has signed in. */
  readonly sendingUser: string | null | undefined;

  constructor(record: AnyRecord) {
    super(valueTypeDescription(record.valueType).value, record.value);
    this.kind = `${record.recordType} ${record.valueType} ${record.intent}`;
    this.position = record.position;
    this.sourcePosition = record.sourceRecordPosition;
    this.partitionId = record.partitionId;
    this.timestamp = record.timestamp;
    this.key = keyToText(record.key);
    this.sendingUser = record.sender?.kind === 'client' ? null : record.sender?.name;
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
    const json = objectJson(line);
    if (json === undefined && index + 1 === lastNumber && found.size > 0 && mayBeTruncated(line)) {
      truncatedLine = lastNumber;
      break;
    }
    const { record } = recordOf(json, index + 1);
    if (record !== undefined) found.set(`${record.partitionId} ${record.position}`, new RecordLine(record));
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

function objectJson(line: string): string | undefined {
  const json = canonicalJson(line);
  return json.kind === 'value' && json.type === 'OBJECT' && line.slice(json.end).trim() === ''
    ? json.text
    : undefined;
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
