/** The text of a response or a document. */
import { decodeText, UndecodableText } from '@grevy/protocol/text';
import { ConnectorError } from './errors.js';

/**
 * Decodes bytes for a job.
 * @param subject what the bytes are, for the error message
 * @throws ConnectorError without retries, because another attempt would repeat the call and get the same bytes
 */
export function readText(bytes: Uint8Array, charset: string, subject: string, advice = ''): string {
  try {
    return decodeText(bytes, charset);
  } catch (cause) {
    if (!(cause instanceof UndecodableText)) throw cause;
    throw new ConnectorError(`${subject} cannot be read: ${cause.message}${advice}.`, { retries: 0, cause });
  }
}
