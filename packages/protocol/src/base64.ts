/** Base64 (RFC 4648, section 4): standard alphabet, with padding, without line feeds. */

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const CHUNK_BYTES = 3 * 1024;
/** A lookup table with the two Base64 characters for each 12-bit value. */
const PAIRS = Array.from(
  { length: 4096 },
  (_, bits) => ALPHABET.charAt(bits >> 6) + ALPHABET.charAt(bits & 63),
);

/** The base64 text of bytes. */
export function base64(input: Uint8Array): string {
  const whole = input.length - (input.length % 3);
  const byte = (index: number): number => input[index] ?? 0;
  const chunks: string[] = [];
  for (let start = 0; start < whole; start += CHUNK_BYTES) {
    let chunk = '';
    for (let i = start; i < Math.min(start + CHUNK_BYTES, whole); i += 3) {
      const bits = (byte(i) << 16) | (byte(i + 1) << 8) | byte(i + 2);
      chunk += (PAIRS[bits >> 12] ?? '') + (PAIRS[bits & 0xfff] ?? '');
    }
    chunks.push(chunk);
  }
  const rest = input.length - whole;
  if (rest === 1) chunks.push((PAIRS[byte(whole) << 4] ?? '') + '==');
  if (rest === 2) {
    const bits = (byte(whole) << 16) | (byte(whole + 1) << 8);
    chunks.push((PAIRS[bits >> 12] ?? '') + ALPHABET.charAt((bits >> 6) & 63) + '=');
  }
  return chunks.join('');
}

/** The bytes of a text that `base64` has written. */
export function fromBase64(text: string): Uint8Array {
  const digits = text.replace(/={1,2}$/, '');
  const bytes = new Uint8Array((digits.length * 3) >> 2);
  for (let index = 0; index < bytes.length; index++) {
    const first = Math.floor((index * 8) / 6);
    const pair = (ALPHABET.indexOf(digits.charAt(first)) << 6) | ALPHABET.indexOf(digits.charAt(first + 1));
    bytes[index] = pair >> (4 - ((index * 8) % 6));
  }
  return bytes;
}
