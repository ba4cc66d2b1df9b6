/**
 * Decodes strings in HPACK's Huffman code (RFC 7541, appendix B).
 *
 * The code is canonical: the codes of one length are consecutive in symbol order, and the first of them follows from the number
 * of shorter codes. The code lengths therefore define the whole code.
 */
import { ConnectionError, ErrorCode } from '../frames.js';
import { CODE_LENGTHS } from './huffman-lengths.js';

const SHORTEST_CODE = 5;
const LONGEST_CODE = 30;
const END_OF_STRING = 256;
/** Codes of up to this many bits are decoded with one table lookup. They cover letters, digits and most punctuation. */
const SHORT_CODE = 8;

interface CodesOfLength {
  readonly first: number;
  readonly symbols: readonly number[];
}

const CODES = codesByLength();
/** A lookup table indexed by the next eight bits. An entry is `(codeLength << 8) | symbol`, or 0 if the code is longer. */
const SHORT = shortCodes();

function codesByLength(): readonly CodesOfLength[] {
  const codes: CodesOfLength[] = [];
  let first = 0;
  for (let length = 0; length <= LONGEST_CODE; length += 1) {
    const symbols = CODE_LENGTHS.flatMap((of, symbol) => (of === length ? [symbol] : []));
    codes.push({ first, symbols });
    first = (first + symbols.length) * 2;
  }
  return codes;
}

function shortCodes(): Uint16Array {
  const table = new Uint16Array(1 << SHORT_CODE);
  for (const [length, { first, symbols }] of CODES.slice(0, SHORT_CODE + 1).entries()) {
    const others = SHORT_CODE - length;
    for (const [index, symbol] of symbols.entries()) {
      table.fill((length << 8) | symbol, (first + index) << others, (first + index + 1) << others);
    }
  }
  return table;
}

/**
 * Decodes a Huffman-coded string.
 * @throws ConnectionError if the bytes are not a valid code
 */
export function huffmanText(bytes: Uint8Array): string {
  const end = bytes.length * 8;
  const text = Buffer.allocUnsafe(Math.ceil(end / SHORTEST_CODE));
  let length = 0;
  for (let at = 0; at < end;) {
    const next = eightBits(bytes, at);
    let found = SHORT[next] ?? 0;
    if (found === 0 || found >> 8 > end - at) {
      // The last byte is padded with 1 bits after the last symbol.
      if (end - at < 8 && next === 0xff) break;
      found = longCode(bytes, at, next);
    }
    text[length++] = found & 0xff;
    at += found >> 8;
  }
  return text.toString('latin1', 0, length);
}

/** Returns the eight bits at a bit offset. Bits past the end of the input are read as 1. */
function eightBits(bytes: Uint8Array, at: number): number {
  const index = at >> 3;
  return ((((bytes[index] ?? 0xff) << 8) | (bytes[index + 1] ?? 0xff)) >> (8 - (at & 7))) & 0xff;
}

/**
 * Decodes a code of more than eight bits, whose first eight bits are `begin`.
 * @returns `(codeLength << 8) | symbol`
 */
function longCode(bytes: Uint8Array, at: number, begin: number): number {
  let code = begin;
  for (let length = SHORT_CODE + 1; length <= LONGEST_CODE; length += 1) {
    const byte = bytes[(at + length - 1) >> 3];
    if (byte === undefined) break;
    code = code * 2 + ((byte >> (7 - ((at + length - 1) & 7))) & 1);
    const of = CODES[length];
    const symbol = of?.symbols[code - of.first];
    if (symbol === END_OF_STRING) break;
    if (symbol !== undefined) return (length << 8) | symbol;
  }
  throw malformed();
}

function malformed(): ConnectionError {
  return new ConnectionError(ErrorCode.COMPRESSION_ERROR, 'A header field is not in the Huffman code');
}
