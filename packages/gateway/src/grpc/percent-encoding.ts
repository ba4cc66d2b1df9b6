/**
 * Percent-encodes the header `grpc-message`: `%` and everything outside printable ASCII (gRPC over HTTP/2, "Status-Message"), and
 * leading and trailing spaces, which a header value must not have (RFC 9113 §8.2.1).
 */

const ENCODED = /[^\x20-\x24\x26-\x7e]+|^ +| +$/g;

/** Percent-encodes a status message, which must not contain lone surrogates. */
export function percentEncoded(text: string): string {
  return text.replace(ENCODED, encodeURIComponent);
}
