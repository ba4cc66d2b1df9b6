/** The TLS options of a client whose certificate, key and CA are in files that may be renewed while it runs. */
import { type ConnectionOptions, createSecureContext } from 'node:tls';

/**
 * Returns a function that provides the current TLS options for each new connection. While a file is missing or empty, or a
 * certificate does not match its key yet, it returns the last valid options.
 * @throws any error of the first `read`
 */
export function renewedTls(read: () => ConnectionOptions): () => ConnectionOptions {
  let options = read();
  return () => {
    try {
      const renewed = read();
      createSecureContext(renewed);
      if ([renewed.ca, renewed.cert, renewed.key].every((pem) => pem?.length !== 0)) options = renewed;
    } catch {
      // The files are probably being replaced, so the last valid options stay in use.
    }
    return options;
  };
}
