/** A checksum inside a JSON object, because a flipped bit in a digit leaves valid JSON. */
import { crc32 } from '@grevy/log';

export function withChecksum(content: object): object {
  return { ...content, checksum: checksumOf(content) };
}

/**
 * Whether a parsed object has a wrong checksum. An object without a checksum counts as correct, because the field is optional in
 * the stored formats.
 */
export function failsChecksum(parsed: unknown): boolean {
  if (typeof parsed !== 'object' || parsed === null || !('checksum' in parsed)) return false;
  const { checksum, ...content } = parsed;
  return checksum !== checksumOf(content);
}

function checksumOf(content: object): number {
  return crc32(Buffer.from(JSON.stringify(content)), 0);
}
