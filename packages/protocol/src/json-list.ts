/**
 * An immutable list of canonical JSON texts. A changed copy shares all but one chunk of items with the original, and the text of
 * the whole list is built lazily.
 */
import { elementsOf } from './json-scanner.js';
import { JSON_NULL, type JsonText } from './json-text.js';

const EMPTY_LIST = '[]';
const CHUNK_ITEMS = 64;

interface Chunk {
  readonly items: readonly JsonText[];
  /** The items joined with commas; undefined until that text is first needed. */
  text: string | undefined;
}

export class JsonList {
  readonly #chunks: readonly Chunk[];
  #text: JsonText | undefined;

  private constructor(
    chunks: readonly Chunk[],
    readonly size: number,
    readonly textLength: number,
    text?: JsonText,
  ) {
    this.#chunks = chunks;
    this.#text = text;
  }

  /** Parses the JSON text of a list. Returns undefined if the text is not a list. */
  static of(text: JsonText): JsonList | undefined {
    if (!text.startsWith('[')) return undefined;
    const items = elementsOf(text) as readonly JsonText[];
    const chunks: Chunk[] = [];
    for (let first = 0; first < items.length; first += CHUNK_ITEMS) {
      chunks.push({ items: items.slice(first, first + CHUNK_ITEMS), text: undefined });
    }
    return new JsonList(chunks, items.length, text.length, text);
  }

  /** Returns the JSON text of a list of `size` nulls. */
  static textOfNulls(size: number): JsonText {
    return (size === 0 ? EMPTY_LIST : `[${JSON_NULL}${`,${JSON_NULL}`.repeat(size - 1)}]`) as JsonText;
  }

  get text(): JsonText {
    return (this.#text ??= `[${this.#chunks.map(textOf).join(',')}]` as JsonText);
  }

  get items(): readonly JsonText[] {
    return this.#chunks.flatMap(({ items }) => items);
  }

  at(index: number): JsonText | undefined {
    return this.#chunks[Math.floor(index / CHUNK_ITEMS)]?.items[index % CHUNK_ITEMS];
  }

  /** Returns the first `length` characters of the list's JSON text, without building the whole text. */
  textStart(length: number): string {
    if (this.textLength <= length) return this.text;
    let start = '';
    for (const chunk of this.#chunks) {
      if (start.length >= length) break;
      start += (start === '' ? '[' : ',') + textOf(chunk);
    }
    return start.slice(0, length);
  }

  /**
   * Returns a copy of the list with the item at `index` replaced. An index equal to the size appends the item.
   * @throws RangeError if the index is negative or greater than the size
   */
  with(index: number, item: JsonText): JsonList {
    if (index < 0 || index > this.size) {
      throw new RangeError(`Expected an index from 0 to ${this.size}, but was ${index}`);
    }
    const chunkIndex = Math.floor(index / CHUNK_ITEMS);
    const items = this.#chunks[chunkIndex]?.items.slice() ?? [];
    const replaced = items[index % CHUNK_ITEMS];
    items[index % CHUNK_ITEMS] = item;
    const chunks = this.#chunks.slice();
    chunks[chunkIndex] = { items, text: undefined };
    const commaLength = this.size === 0 ? 0 : 1;
    const growth = replaced === undefined ? commaLength + item.length : item.length - replaced.length;
    return new JsonList(chunks, Math.max(this.size, index + 1), this.textLength + growth);
  }
}

function textOf(chunk: Chunk): string {
  return (chunk.text ??= chunk.items.join(','));
}
