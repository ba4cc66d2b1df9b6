/** A client certificate and trusted certificates, given as PEM texts and never as paths (spec 34 §3.1). */
import { X509Certificate } from 'node:crypto';
import { createSecureContext, type SecureContext } from 'node:tls';
import { messageOf } from '@grevy/protocol/message-of';
import { ConnectorInputError } from '../errors.js';
import type { ClientTls } from './http-message.js';

/**
 * Restores the line breaks of a PEM text. Text fields and environment variables often lose them, or escape them with a backslash.
 */
export function pemOf(text: string): string {
  const unescaped = text.replace(/(\\r)?\\n/g, '\n');
  return unescaped.replace(
    /(-----BEGIN [A-Z\d ]+-----)([\sA-Za-z\d+/=]+)(-----END [A-Z\d ]+-----)\s*/g,
    (_block, begin: string, base64: string, end: string) =>
      `${[begin, ...(base64.replace(/\s/g, '').match(/.{1,64}/g) ?? []), end].join('\n')}\n`,
  );
}

/**
 * Builds the TLS context for a request.
 * @throws ConnectorInputError if a certificate or the key is invalid
 */
export function secureContextOf({ certificate, privateKey, password, trusted }: ClientTls): SecureContext {
  if ((certificate === undefined) !== (privateKey === undefined))
    throw new ConnectorInputError('Expected both a client certificate and its private key, or neither.');
  const ca = trusted?.map(pemOf);
  try {
    // Each certificate is parsed first, because Node.js would silently skip an invalid one, and then trust no server.
    for (const pem of ca ?? []) new X509Certificate(pem);
  } catch (error) {
    throw new ConnectorInputError(
      `Expected the trusted certificate to be in PEM format. ${messageOf(error)}`,
    );
  }
  try {
    return createSecureContext({
      ...(certificate !== undefined && { cert: pemOf(certificate) }),
      ...(privateKey !== undefined && { key: pemOf(privateKey), passphrase: password ?? '' }),
      ...(ca !== undefined && { ca }),
    });
  } catch (error) {
    throw new ConnectorInputError(
      `Expected a client certificate and its private key in PEM format, and the key's password if it has one. ${messageOf(error)}`,
    );
  }
}
