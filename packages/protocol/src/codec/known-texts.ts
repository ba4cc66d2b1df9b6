/**
 * A cache of short strings by their bytes. The same few names occur in nearly every batch, packet and entity. A cached string is
 * not decoded again, takes no additional memory, and can be compared by identity.
 */

/** The number of cache slots, which must be a power of two. A new text evicts the text in its slot. */
const PLACES = 1024;

const texts = new Array<string>(PLACES).fill('');

/** Returns the cached string for a range of ASCII bytes, or undefined if any byte is not ASCII. */
export function knownAscii(bytes: Uint8Array, start: number, end: number): string | undefined {
  let hash = 0;
  for (let at = start; at < end; at++) {
    const code = bytes[at] ?? 0;
    if (code > 0x7f) return undefined;
    hash = (Math.imul(hash, 31) + code) | 0;
  }
  const place = hash & (PLACES - 1);
  const known = texts[place] ?? '';
  if (isTextOf(known, bytes, start, end)) return known;
  return (texts[place] = Reflect.apply(String.fromCharCode, undefined, bytes.subarray(start, end)) as string);
}

function isTextOf(text: string, bytes: Uint8Array, start: number, end: number): boolean {
  if (text.length !== end - start) return false;
  for (let index = 0; index < text.length; index++) {
    if (text.charCodeAt(index) !== bytes[start + index]) return false;
  }
  return true;
}
