/** A row of the state that `zdb state list` prints: `{"cf": …, "key": …, "value": …}` (spec 37 §2 A). */
import {
  elementsOf,
  type Key,
  keyFromText,
  type Members,
  membersOf,
  NO_KEY,
  readForeignValue,
  wholeJson,
} from '@grevy/protocol';
import type { AnyObjectSchema, Infer } from '@grevy/protocol/schema';
import { ROUNDED_KEYS } from '../../records/record-source.js';

/** How a part of a row's key is stored: as an eight-byte number, as one byte, or as a length-prefixed text. */
type PartKind = 'long' | 'byte' | 'text';

const KEY_END = '","value":';
const HEXADECIMAL = /^(?:[0-9a-f]{2} ){8,}[0-9a-f]{2}$/;
/** The length of the prefix of a row's key, which is the number of its column family. */
const PREFIX_BYTES = 8;
const PART_PATTERNS: Readonly<Record<PartKind, string>> = {
  long: '(-?\\d+)',
  byte: '(-?\\d+)',
  text: '(.*?)',
};

/** One row of a state dump. On unexpected content, every method throws an error that says what was expected. */
export class DumpRow {
  readonly #key: string;
  /**
   * The row's value as canonical JSON. zdb can print only values that are stored as MessagePack, so it prints 0 for a plain
   * number or string.
   */
  readonly json: string;

  constructor(text: string) {
    const members = membersOfRow(text);
    const [key, value] = [members?.get('key'), members?.get('value')];
    if (key === undefined || value === undefined) throw new TypeError('Expected JSON with a key and a value');
    this.#key = key.startsWith('"') ? String(JSON.parse(key)) : key;
    this.json = value;
  }

  /**
   * Splits the row's key into parts. zdb separates them with colons, or prints raw bytes if it does not know the column family's
   * format.
   */
  keyParts(...kinds: readonly PartKind[]): readonly string[] {
    const parts = HEXADECIMAL.test(this.#key)
      ? partsOfBytes(Buffer.from(this.#key.replaceAll(' ', ''), 'hex'), kinds)
      : new RegExp(`^${kinds.map((kind) => PART_PATTERNS[kind]).join(':')}$`, 's').exec(this.#key)?.slice(1);
    if (parts === undefined) throw new TypeError(`Expected a key of the form ${kinds.join(':')}`);
    return parts;
  }

  /** The key of a row that belongs to one entity. */
  get entityKey(): Key {
    return keyOfText(this.keyParts('long')[0]);
  }

  /**
   * Checks that a key in the row's value equals the row's own key. A tool that has processed the dump may have rounded large
   * numbers in the value, whereas the row's own key is a string and stays exact.
   */
  checkedKey(key: Key): Key {
    if (/^\d+$/.test(this.#key) && key !== this.entityKey)
      throw new TypeError(`Expected the key ${this.#key} in its value. ${ROUNDED_KEYS}`);
    return key;
  }

  /**
   * Returns the outermost object in the row's value that contains all the named fields. The search is needed because Zeebe wraps
   * most records in another object.
   */
  find(...names: readonly string[]): Fields {
    for (const candidates = [this.json]; candidates.length > 0;) {
      const json = candidates.shift() ?? '';
      if (!json.startsWith('{')) continue;
      const members = membersOf(json);
      if (names.every((name) => members.has(name))) return new Fields(json, members);
      candidates.push(...members.values());
    }
    throw new TypeError(`Expected a value with the fields ${names.join(', ')}`);
  }
}

/**
 * Parses the JSON members of a row. The row's key may not be valid JSON, because zdb does not escape the names and correlation
 * keys in it. A tool that has rewritten the dump does escape them, so both forms are accepted.
 */
function membersOfRow(text: string): Members | undefined {
  const start = /^\{"cf":"\w+","key":"/.exec(text)?.[0].length;
  if (start === undefined) return membersOfObject(text);
  for (let end = text.indexOf(KEY_END, start); end >= 0; end = text.indexOf(KEY_END, end + 1)) {
    const key = text.slice(start, end);
    const isEscaped = !/["\\\x00-\x1f]/.test(key.replace(/\\(?:["\\]|u[0-9a-f]{4})/gi, ''));
    const members = membersOfObject(
      `{"key":${isEscaped ? `"${key}"` : JSON.stringify(key)}${text.slice(end + 1)}`,
    );
    if (members !== undefined) return members;
  }
  return undefined;
}

function membersOfObject(text: string): Members | undefined {
  const json = wholeJson(text, 'OBJECT');
  return json === undefined ? undefined : membersOf(json);
}

export class Fields {
  constructor(
    readonly json: string,
    private readonly members: Members = membersOf(json),
  ) {}

  has(name: string): boolean {
    return this.members.has(name);
  }

  /** Parses the fields as a record value of the given schema. */
  as<Schema extends AnyObjectSchema>(schema: Schema): Infer<Schema> {
    const { value, unknownNames } = readForeignValue(schema, this.json, 'stored');
    if (unknownNames.length > 0)
      throw new TypeError(`Expected known names, but found ${unknownNames.join(', ')}`);
    return value;
  }

  key(name: string): Key {
    return keyOfText(this.members.get(name));
  }

  /**
   * Reads an integer field.
   * @param absent the default for a field that older versions do not have
   */
  integer(name: string, absent?: number): number {
    const number = Number(this.members.get(name) ?? absent);
    if (!Number.isSafeInteger(number)) throw new TypeError(`Expected an integer in the field '${name}'`);
    return number;
  }

  text(name: string): string {
    const json = this.members.get(name);
    if (json?.startsWith('"') !== true) throw new TypeError(`Expected a string in the field '${name}'`);
    return String(JSON.parse(json));
  }

  oneOf<const Name extends string>(name: string, names: readonly Name[]): Name {
    const found = names.find((each) => each === this.text(name));
    if (found === undefined)
      throw new TypeError(
        `Expected one of ${names.join(', ')} in the field '${name}', but was ${this.text(name)}`,
      );
    return found;
  }

  isSet(name: string): boolean {
    return this.members.get(name) === 'true';
  }

  /** The JSON of each item; none if the field is absent. */
  items(name: string): readonly string[] {
    const json = this.members.get(name) ?? '[]';
    if (!json.startsWith('[')) throw new TypeError(`Expected a list in the field '${name}'`);
    return elementsOf(json);
  }
}

export function keyOfText(text: string | undefined): Key {
  const key = text?.startsWith('-') === true ? NO_KEY : keyFromText(text ?? '');
  if (key === undefined)
    throw new TypeError(
      `Expected a key, but was ${text}${/^[\d.]+e/i.test(text ?? '') ? `. ${ROUNDED_KEYS}` : ''}`,
    );
  return key;
}

function partsOfBytes(bytes: Buffer, kinds: readonly PartKind[]): readonly string[] | undefined {
  const parts: string[] = [];
  let at = PREFIX_BYTES;
  for (const kind of kinds) {
    const fixed = { long: 8, byte: 1, text: 4 }[kind];
    if (at + fixed > bytes.length) return undefined;
    const end = at + fixed + (kind === 'text' ? bytes.readUInt32BE(at) : 0);
    if (kind === 'text') parts.push(bytes.toString('utf8', at + fixed, end));
    else parts.push(String(kind === 'long' ? bytes.readBigInt64BE(at) : bytes.readInt8(at)));
    at = end;
  }
  return at === bytes.length ? parts : undefined;
}
