/** The JSON values of a file, one at a time: its lines, its indented objects, or the items of its one list. The file may be compressed with gzip. */
import { createReadStream } from 'node:fs';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { markedEncoding, UndecodableText } from '@grevy/protocol/text';
import { MAX_RECORD_TEXT_LENGTH } from '../limits.js';

export interface JsonItem {
  /** The item's text, which has not been validated as JSON yet. */
  readonly text: string;
  /** The item's location for messages, such as `line 3` or `item 3`. */
  readonly place: string;
  /** Whether this is the file's last line and has no line break, so that it may be truncated. */
  readonly isUnfinished: boolean;
}

/** Matches the start of a top-level JSON array, or of the array in a log or state that zdb has printed. */
const LIST_START = /^\s*(?:\{\s*"(?:records|data)"\s*:\s*)?\[/;
const DUMP_START = /^\{"data":\[\s*\{"cf":"/;
const INDENTED_START = /^\s*\{[ \t]*\r?\n/;
const START_LENGTH = 64;

/**
 * Yields the JSON values of a file.
 * @throws Error if the file cannot be read, decompressed or decoded, or its list does not end
 */
export async function* jsonItemsOf(path: string): AsyncGenerator<JsonItem, void> {
  let splitter: Splitter | undefined;
  let start = '';
  for await (const text of textOf(path)) {
    if (splitter === undefined && (start += text).length < START_LENGTH) continue;
    yield* splitter === undefined
      ? (splitter = splitterFor(start)).add(withoutListStart(start))
      : splitter.add(text);
  }
  if (splitter === undefined) yield* (splitter = splitterFor(start)).add(withoutListStart(start));
  yield* splitter.end();
}

function splitterFor(start: string): Splitter {
  if (DUMP_START.test(start)) return new RowSplitter();
  if (LIST_START.test(start)) return new ListSplitter();
  return INDENTED_START.test(start) ? new ListSplitter(false) : new LineSplitter();
}

const withoutListStart = (start: string): string => start.replace(LIST_START, '');

/** Decodes the file piece by piece, because it may be larger than the longest string. */
async function* textOf(path: string): AsyncGenerator<string, void> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for await (const bytes of decompressed(createReadStream(path))) {
    decoder ??= new TextDecoder(markedEncoding(bytes), { fatal: true });
    try {
      yield decoder.decode(bytes, { stream: true });
    } catch {
      throw new UndecodableText(`it is not saved as ${decoder.encoding.toUpperCase()}`);
    }
  }
}

/**
 * Decompresses a file if it is gzip. That is detected from the first chunk, because the file may be a pipe that cannot be read
 * twice.
 */
async function* decompressed(file: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  const chunks = file[Symbol.asyncIterator]();
  try {
    const first = await chunks.next();
    if (first.done === true) return;
    const all = (async function* () {
      yield first.value;
      yield* { [Symbol.asyncIterator]: () => chunks };
    })();
    const isGzip = first.value[0] === 0x1f && first.value[1] === 0x8b;
    // The callback can ignore errors, because the last stream of a pipeline also fails with the error of any earlier stream.
    yield* isGzip ? pipeline(Readable.from(all), createGunzip({ chunkSize: 65_536 }), () => undefined) : all;
  } finally {
    await chunks.return?.();
  }
}

interface Splitter {
  add(text: string): readonly JsonItem[];
  end(): readonly JsonItem[];
}

class LineSplitter implements Splitter {
  #rest = '';
  #number = 0;

  add(text: string): readonly JsonItem[] {
    const lines = text.split('\n');
    lines[0] = checked(this.#rest + (lines[0] ?? ''));
    this.#rest = lines.pop() ?? '';
    return lines.flatMap((line) => this.#item(line, false));
  }

  end(): readonly JsonItem[] {
    return this.#item(this.#rest, true);
  }

  #item(line: string, isUnfinished: boolean): readonly JsonItem[] {
    const text = line.trim();
    this.#number++;
    return text === '' ? [] : [{ text, place: `line ${this.#number}`, isUnfinished }];
  }
}

/**
 * Splits a state dump into rows at the start of each next row. Counting quotes and brackets would fail, because zdb does not
 * escape the keys of its rows.
 */
class RowSplitter implements Splitter {
  #rest = '';
  /** The end of the text so far, which may contain the incomplete start of the next row. */
  #tail = '';
  #number = 0;

  add(text: string): readonly JsonItem[] {
    const rows = (this.#tail + text).split(/,\s*(?=\{"cf":")/);
    const last = rows.pop() ?? '';
    const items = rows.map((row) => this.#item(row));
    this.#rest = checked(this.#rest + last.slice(0, -START_LENGTH));
    this.#tail = last.slice(-START_LENGTH);
    return items;
  }

  end(): readonly JsonItem[] {
    const end = /\}\s*\]\s*\}\s*$/.exec(this.#tail);
    if (end === null) throw new SyntaxError(`it breaks off behind item ${this.#number}`);
    return [this.#item(this.#tail.slice(0, end.index + 1))];
  }

  #item(ending: string): JsonItem {
    const text = (this.#rest + ending).trim();
    this.#rest = '';
    if (/\]\s*\}\s*\{"data":\[/.test(text)) throw new SyntaxError('more text follows its list of records');
    return { text, place: `item ${++this.#number}`, isUnfinished: false };
  }
}

class ListSplitter implements Splitter {
  #item = '';
  #number = 0;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #hasEnded = false;

  /**
   * Creates the splitter.
   * @param isList whether the objects are in a JSON array. If false, they follow each other without brackets and commas.
   */
  constructor(private readonly isList = true) {}

  add(text: string): readonly JsonItem[] {
    const items: JsonItem[] = [];
    let start = 0;
    let at = 0;
    for (; at < text.length && !this.#hasEnded; at++) {
      if (!this.#endsItem(text.charAt(at))) continue;
      const item = (this.#item + text.slice(start, this.isList ? at : at + 1)).trim();
      if (item !== '') items.push({ text: item, place: `item ${++this.#number}`, isUnfinished: false });
      this.#item = '';
      start = at + 1;
    }
    if (!this.#hasEnded) this.#item = checked(this.#item + text.slice(start));
    else if (/[^\s}]/.test(text.slice(at))) throw new SyntaxError('more text follows its list of records');
    return items;
  }

  end(): readonly JsonItem[] {
    if (this.isList ? !this.#hasEnded : this.#item.trim() !== '')
      throw new SyntaxError(`it breaks off behind item ${this.#number}`);
    return [];
  }

  #endsItem(character: string): boolean {
    if (this.#isInString) {
      this.#isInString = this.#isEscaped || character !== '"';
      this.#isEscaped = !this.#isEscaped && character === '\\';
    } else if (character === '"') this.#isInString = true;
    else if (character === '{' || character === '[') this.#depth++;
    else if (character === '}' || character === ']')
      return this.isList ? (this.#hasEnded = --this.#depth < 0) : --this.#depth === 0;
    else return character === ',' && this.#depth === 0;
    return false;
  }
}

function checked(text: string): string {
  if (text.length <= MAX_RECORD_TEXT_LENGTH) return text;
  throw new RangeError(
    `a record has more than ${MAX_RECORD_TEXT_LENGTH} characters (MAX_RECORD_TEXT_LENGTH)`,
  );
}
