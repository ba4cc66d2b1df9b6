/** Reads the text of a settings file. */
import { readFileSync, statSync } from 'node:fs';
import { messageOf } from '@grevy/protocol/message-of';
import { decodeText } from '@grevy/protocol/text';
import { ConfigurationError } from '../configuration-error.js';
import { MAX_FILE_BYTES } from '../limits.js';

/**
 * Returns the text of a configuration file.
 * @throws ConfigurationError if the file is too large or cannot be read
 */
export function readSettingsFile(file: string): string {
  try {
    if (statSync(file).size > MAX_FILE_BYTES) {
      throw new ConfigurationError([`${file} is larger than ${MAX_FILE_BYTES} bytes (MAX_FILE_BYTES).`]);
    }
    return decodeText(readFileSync(file));
  } catch (error) {
    if (error instanceof ConfigurationError) throw error;
    const reason = messageOf(error);
    throw new ConfigurationError([`The configuration file ${file} cannot be read: ${reason}`]);
  }
}
