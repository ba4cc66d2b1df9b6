/**
 * Parses a variable's JSON text into a value. Numbers keep all their digits. An object is split into its entries on first access,
 * and each entry is parsed on first use. Finding the entries scans the object; json-cache.ts saves that work for a large variable
 * that is read often.
 *
 * Only canonical JSON as the engine stores it is expected; malformed text throws a SyntaxError.
 */
import { BYTES, STEPS } from '../costs.js';
import { holdCached, chargeMapAccess, spend } from '../meter.js';
import { parseDecimal } from '../numbers/decimal.js';
import { isLongDecimal } from '../numbers/long-decimal.js';
import { fromDouble, normalize } from '../numbers/number.js';
import { type ContextIdentity, FeelContext, type FeelValue, type JsonSource } from '../values/value.js';
import { deeper } from '../values/depth.js';

export interface ReadOptions {
  /** How list functions compare the parsed objects. Zeebe compares them by identity. */
  readonly contextIdentity?: ContextIdentity;
}

/** Parses a JSON text into a FEEL value. */
export function fromJson(text: string, options: ReadOptions = {}): FeelValue {
  return readJson(text, options.contextIdentity ?? 'itself', holdCached);
}

/**
 * Parses a JSON text into a value.
 * @param holdBytes charges the memory of each part when that part is parsed
 */
export function readJson(
  text: string,
  identity: ContextIdentity,
  holdBytes: (bytes: number) => void,
): FeelValue {
  return new JsonReader(text, identity, holdBytes).root();
}

const NUMBER = /-?\d+(\.\d+)?([eE][+-]?\d+)?/y;

export class JsonReader {
  /** The offset just after the value that was read last. */
  end = 0;
  /** The nesting depth of the object or array that was skipped last. */
  #nesting = 0;

  constructor(
    readonly text: string,
    readonly identity: ContextIdentity,
    readonly holdBytes: (bytes: number) => void,
  ) {}

  /** The value of the whole text. */
  root(): FeelValue {
    const { length } = this.text;
    spend(length * STEPS.copiedCharacter);
    this.holdBytes(length * BYTES.character);
    const value = this.value(0, 0);
    if (this.skipBlanks(this.end) !== length) throw this.malformed(this.end);
    return value;
  }

  malformed(position: number): SyntaxError {
    return new SyntaxError(`Malformed JSON at offset ${position}`);
  }

  skipBlanks(position: number): number {
    let next = position;
    for (;;) {
      const code = this.text.charCodeAt(next);
      if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) return next;
      next++;
    }
  }

  value(position: number, depth: number): FeelValue {
    const value = this.#read(position, depth);
    spend(STEPS.convertedValue);
    this.holdBytes(typeof value === 'object' && value !== null ? BYTES.list : BYTES.string);
    return value;
  }

  #read(position: number, depth: number): FeelValue {
    const start = this.skipBlanks(position);
    switch (this.text[start]) {
      case '"':
        return this.string(start);
      case '{':
        this.end = this.#skipNested(start);
        return new JsonContext(this, { start, end: this.end, nesting: this.#nesting }, depth);
      case '[':
        return this.#list(start, depth);
      case 't':
        return this.#word(start, 'true', true);
      case 'f':
        return this.#word(start, 'false', false);
      case 'n':
        return this.#word(start, 'null', null);
      default:
        return this.#number(start);
    }
  }

  #word<T extends FeelValue>(start: number, word: string, value: T): T {
    if (!this.text.startsWith(word, start)) throw this.malformed(start);
    this.end = start + word.length;
    return value;
  }

  /** Reads a number. Integers and long decimals are exact, and other numbers become doubles. */
  #number(start: number): FeelValue {
    NUMBER.lastIndex = start;
    const match = NUMBER.exec(this.text);
    if (match === null) throw this.malformed(start);
    const [text, fraction, exponent] = match;
    this.end = start + text.length;
    if ((fraction !== undefined || exponent !== undefined) && !isLongDecimal(text))
      return fromDouble(Number(text));
    if (text.length < 16) return Number(text) + 0;
    const value = parseDecimal(text);
    if (value === undefined) throw this.malformed(start);
    return normalize(value);
  }

  string(start: number): string {
    const end = this.#stringEnd(start);
    this.end = end + 1;
    const content = this.text.slice(start + 1, end);
    if (!content.includes('\\')) return content;
    spend(content.length * STEPS.scannedCharacter);
    const parsed: unknown = JSON.parse(this.text.slice(start, end + 1));
    return String(parsed);
  }

  /** Offset of the closing quote. */
  #stringEnd(start: number): number {
    for (let from = start + 1; ;) {
      const quote = this.text.indexOf('"', from);
      if (quote < 0) throw this.malformed(start);
      let backslashes = 0;
      while (this.text.charCodeAt(quote - 1 - backslashes) === 0x5c) backslashes++;
      if (backslashes % 2 === 0) return quote;
      from = quote + 1;
    }
  }

  #list(start: number, depth: number): FeelValue {
    const items: FeelValue[] = [];
    let next = this.skipBlanks(start + 1);
    if (this.text[next] === ']') {
      this.end = next + 1;
      return items;
    }
    for (;;) {
      items.push(this.value(next, deeper(depth)));
      next = this.skipBlanks(this.end);
      const separator = this.text[next];
      if (separator === ']') break;
      if (separator !== ',') throw this.malformed(next);
      next++;
    }
    this.end = next + 1;
    return items;
  }

  /** Returns the offset just after the object or array that starts here. */
  #skipNested(start: number): number {
    let open = 0;
    this.#nesting = 0;
    for (let position = start; position < this.text.length; position++) {
      const code = this.text.charCodeAt(position);
      if (code === 0x22) position = this.#stringEnd(position);
      else if (code === 0x7b || code === 0x5b) this.#nesting = Math.max(this.#nesting, ++open);
      else if (code === 0x7d || code === 0x5d) {
        if (--open > 0) continue;
        spend((position - start) * STEPS.scannedCharacter);
        return position + 1;
      }
    }
    throw this.malformed(start);
  }

  /** Offsets of the values of an object's entries. */
  entryOffsets({ place: { start } }: JsonContext): ReadonlyMap<string, number> {
    spend(2 * STEPS.context);
    this.holdBytes(BYTES.context);
    const offsets = new Map<string, number>();
    let next = this.skipBlanks(start + 1);
    while (this.text[next] !== '}') {
      if (this.text[next] !== '"') throw this.malformed(next);
      const key = this.string(next);
      next = this.skipBlanks(this.end);
      if (this.text[next] !== ':') throw this.malformed(next);
      next = this.skipBlanks(next + 1);
      spend(STEPS.convertedValue + STEPS.entry);
      this.holdBytes(2 * BYTES.entry);
      chargeMapAccess(key, offsets.size);
      offsets.set(key, next);
      next = this.skipBlanks(this.#skipValue(next));
      if (this.text[next] === ',') next = this.skipBlanks(next + 1);
      else if (this.text[next] !== '}') throw this.malformed(next);
    }
    return offsets;
  }

  #skipValue(start: number): number {
    const first = this.text[start];
    if (first === '{' || first === '[') return this.#skipNested(start);
    if (first === '"') return this.#stringEnd(start) + 1;
    this.#read(start, 0);
    return this.end;
  }
}

/** A JSON object that is read as far as it is used. */
export class JsonContext extends FeelContext {
  #offsets: ReadonlyMap<string, number> | undefined;
  #values: Map<string, FeelValue> | undefined;

  constructor(
    private readonly reader: JsonReader,
    readonly place: { readonly start: number; readonly end: number; readonly nesting: number },
    private readonly depth: number,
  ) {
    super(reader.identity);
  }

  override get(key: string): FeelValue | undefined {
    chargeMapAccess(key, this.size);
    const known = this.#values?.get(key);
    if (known !== undefined) return known;
    const offset = this.#entryOffsets.get(key);
    if (offset === undefined) return undefined;
    const value = this.reader.value(offset, deeper(this.depth));
    (this.#values ??= new Map()).set(key, value);
    return value;
  }

  override get size(): number {
    return this.#entryOffsets.size;
  }

  override isVariable(): boolean {
    return true;
  }

  override get source(): JsonSource {
    const { start, end, nesting } = this.place;
    return { text: this.reader.text.slice(start, end), nesting };
  }

  override keys(): readonly string[] {
    spend(1 + this.size);
    return [...this.#entryOffsets.keys()];
  }

  /** Drops the cached entries, so that the next evaluation parses them again and pays for that from its own budget. */
  reset(): void {
    this.#offsets = undefined;
    this.#values = undefined;
  }

  get #entryOffsets(): ReadonlyMap<string, number> {
    return (this.#offsets ??= this.reader.entryOffsets(this));
  }
}
