/** Reads the files of TLS before anything starts. */
import { ConfigurationError } from '@grevy/configuration';
import { readTlsKeys, type TlsKeys, type TlsSettings } from '@grevy/gateway';
import { messageOf } from '@grevy/protocol/message-of';

/**
 * Reads the TLS keys from their files.
 * @throws ConfigurationError if the files are missing or invalid
 */
export function tlsKeys(files: TlsSettings): TlsKeys | undefined {
  try {
    return readTlsKeys(files);
  } catch (error) {
    throw new ConfigurationError([messageOf(error)]);
  }
}
