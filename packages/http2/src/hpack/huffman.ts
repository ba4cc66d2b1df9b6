/**
 * Texts in the Huffman code of header compression (RFC 7541, appendix B).
 *
 * The code is canonical: the codes of one length follow each other in the order of their symbols, and the first of them
 * follows from the number of shorter ones. So the lengths say all.
 */
import { ConnectionError, ErrorCode } from '../frames.js';
import { CODE_LENGTHS } from './huffman-lengths.js';

const SHORTEST_CODE = 5;
const LONGEST_CODE = 30;
const END_OF_STRING = 256;
/** The codes of letters, digits and most signs are not longer; those are found at once. */
const SHORT_CODE = 8;

interface CodesOfLength {
  readonly first: number;
  readonly symbols: readonly number[];
}

const CODES = codesByLength();
/** By the next eight bits: the symbol whose code they begin with, and above it the length of that code; 0 for none. */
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

/** @throws ConnectionError for what is no such text */
export function huffmanText(bytes: Uint8Array): string {
  const end = bytes.length * 8;
  const text = Buffer.allocUnsafe(Math.ceil(end / SHORTEST_CODE));
  let length = 0;
  for (let at = 0; at < end;) {
    const next = eightBits(bytes, at);
    let found = SHORT[next] ?? 0;
    if (found === 0 || found >> 8 > end - at) {
      // The last symbol is followed by ones that fill its byte.
      if (end - at < 8 && next === 0xff) break;
      found = longCode(bytes, at, next);
    }
    text[length++] = found & 0xff;
    at += found >> 8;
  }
  return text.toString('latin1', 0, length);
}

/** Ones follow the last byte. */
function eightBits(bytes: Uint8Array, at: number): number {
  const index = at >> 3;
  return ((((bytes[index] ?? 0xff) << 8) | (bytes[index + 1] ?? 0xff)) >> (8 - (at & 7))) & 0xff;
}

/** @returns the symbol whose code begins with these eight bits and is longer, and above it its length */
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
