/** The TLS options of a client whose certificate, key and CA are in files that may be renewed while it runs. */
import { type ConnectionOptions, createSecureContext } from 'node:tls';

/**
 * Returns the function that each new connection calls. While a file is missing or empty, or a certificate does not have its new key
 * yet, that function returns the last options.
 * @throws what the first `read` throws
 */
export function renewedTls(read: () => ConnectionOptions): () => ConnectionOptions {
  let options = read();
  return () => {
    try {
      const renewed = read();
      createSecureContext(renewed);
      if ([renewed.ca, renewed.cert, renewed.key].every((pem) => pem?.length !== 0)) options = renewed;
    } catch {
      // The files are being replaced.
    }
    return options;
  };
}
