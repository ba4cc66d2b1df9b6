/** Like Zeebe, the API writes each character above U+FFFF as two JSON escapes, which people cannot read. */

/** The second alternative consumes an escaped backslash, so that a `u` after it is not taken for an escape. */
const ESCAPED_PAIR = /\\u(d[89ab][\da-f]{2})\\u(d[c-f][\da-f]{2})|\\\\/gi;

/** Returns JSON text of the same meaning, in which emoji and rare ideographs stand for themselves. The text may be truncated. */
export function withPlainEmoji(json: string): string {
  return json.replace(ESCAPED_PAIR, (escape, high: string | undefined, low: string) =>
    high === undefined ? escape : String.fromCharCode(Number.parseInt(high, 16), Number.parseInt(low, 16)),
  );
}
