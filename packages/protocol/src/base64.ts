/** Base64 (RFC 4648, section 4): standard alphabet, with padding, without line feeds. */

// Every JavaScript host has these functions, but the ECMAScript types do not declare them.
declare function btoa(binary: string): string;
declare function atob(text: string): string;

/** A function call takes only so many arguments. */
const CHUNK_BYTES = 8 * 1024;

/** The base64 text of bytes. */
export function base64(input: Uint8Array): string {
  let binary = '';
  for (let start = 0; start < input.length; start += CHUNK_BYTES) {
    // `apply` takes any list with a length, and is much faster than spreading the bytes.
    const chunk = input.subarray(start, start + CHUNK_BYTES) as unknown as number[];
    binary += String.fromCharCode.apply(undefined, chunk);
  }
  return btoa(binary);
}

/** The bytes of a text that `base64` has written. */
export function fromBase64(text: string): Uint8Array {
  const binary = atob(text);
  return new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
}
