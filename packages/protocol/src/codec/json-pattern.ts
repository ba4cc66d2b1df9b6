/**
 * A template for JSON in which only some integers change. It keeps the last written bytes and rewrites only the digits that
 * differ, so that the whole text can be copied at once.
 */
import { type Key, keyToHalves, keyToText } from '../key.js';
import { utf8Bytes } from './text-encoding.js';

const ZERO = 0x30;

/** One of the changing integers in the JSON text. */
interface Place {
  /** The integer that is currently written. For a key, this is its in-memory form. */
  value: number;
  isKey: boolean;
  /** The offset after the integer's last digit. */
  end: number;
}

export class JsonPattern {
  /** The total length in bytes of the constant texts. */
  readonly constantLength: number;
  /** The constant texts before, between and after the integers. */
  readonly #texts: readonly Uint8Array[];
  readonly #places: readonly Place[];
  #bytes = new Uint8Array();

  /** Creates a JSON template with one integer between each two of the constant `texts`. The integers are 0 until they are set. */
  constructor(texts: readonly string[]) {
    this.#texts = texts.map(utf8Bytes);
    this.#places = texts.slice(1).map(() => ({ value: 0, isKey: false, end: 0 }));
    this.constantLength = this.#texts.reduce((length, text) => length + text.length, 0);
    this.#writeAll();
  }

  /** The JSON with the current integers. The bytes are valid until the next integer is set. */
  get bytes(): Uint8Array {
    return this.#bytes;
  }

  /** Sets a safe integer. */
  setInteger(index: number, value: number): void {
    const place = this.#places[index] as Place;
    const old = place.value;
    if (value === old) return;
    place.value = value;
    if (old < 0 || value < 0 || !this.#changeDigits(place.end, old, value, false)) this.#writeAll();
  }

  /** Sets a key, which is written in its public form as a decimal 64-bit integer. */
  setKey(index: number, key: Key): void {
    const place = this.#places[index] as Place;
    const { value: old, isKey } = place;
    if (key === old && isKey) return;
    place.value = key;
    place.isKey = true;
    if (isKey && old >= 0 && key >= 0) {
      const { high, low } = keyToHalves(old as Key);
      const halves = keyToHalves(key);
      if (high > 0 && high === halves.high) {
        this.#changeDigits(place.end, low, halves.low, true);
        return;
      }
    }
    this.#writeAll();
  }

  /**
   * Changes the number `from` to `to` in place in the encoded JSON, where its digits end at the offset `end`. Only the trailing
   * digits that differ are overwritten. Returns false if the new number needs a different number of digits.
   */
  #changeDigits(end: number, from: number, to: number, hasLeadingZeros: boolean): boolean {
    const bytes = this.#bytes;
    let at = end;
    let old = from;
    let rest = to;
    while (rest !== old) {
      if (!hasLeadingZeros && (rest === 0 || old === 0)) return false;
      bytes[--at] = ZERO + (rest % 10);
      rest = Math.floor(rest / 10);
      old = Math.floor(old / 10);
    }
    return true;
  }

  #writeAll(): void {
    const bytes: number[] = [];
    this.#texts.forEach((text, index) => {
      for (const byte of text) bytes.push(byte);
      const place = this.#places[index];
      if (place === undefined) return;
      const integer = place.isKey ? keyToText(place.value as Key) : String(place.value);
      for (const byte of utf8Bytes(integer)) bytes.push(byte);
      place.end = bytes.length;
    });
    this.#bytes = Uint8Array.from(bytes);
  }
}
