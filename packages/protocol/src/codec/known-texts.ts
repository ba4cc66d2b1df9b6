/**
 * Short texts that were read before, by their bytes. The same few names are in nearly every batch, packet and entity: found
 * here they are not built again, take no memory of their own, and are compared without being read.
 */

/** A power of two. A text gives its place up to the next one that wants it. */
const PLACES = 1024;

const texts = new Array<string>(PLACES).fill('');

/** The text of bytes that are all ASCII; undefined if one is not. */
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
