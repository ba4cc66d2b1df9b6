/** Base64 (RFC 4648, section 4): standard alphabet, with padding, without line feeds. */
/// <reference lib="esnext.typedarrays" />

export function base64(bytes: Uint8Array): string {
  return bytes.toBase64();
}

export function fromBase64(text: string): Uint8Array {
  return Uint8Array.fromBase64(text);
}
