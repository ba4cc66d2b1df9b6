/** Files of keys and certificates. */
import { lossyText } from '@grevy/protocol/text';

/**
 * Converts a file of keys or certificates to UTF-8 without a byte order mark. Invalid bytes are tolerated, because only the ASCII
 * between the BEGIN and END lines matters, and tools write comments around it in any encoding.
 */
export function pemOf(bytes: Uint8Array): Buffer {
  return Buffer.from(lossyText(bytes));
}
