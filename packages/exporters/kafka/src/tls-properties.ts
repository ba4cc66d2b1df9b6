/** The certificate authorities and the client certificate, from the properties of Kafka's Java client and of librdkafka. */
import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import { messageOf } from '@grevy/protocol/message-of';

type Part = 'ca' | 'cert' | 'key' | 'pfx';
export type ReadFile = (path: string) => Buffer;

export interface TlsProperties {
  /** The names of the Kafka properties that have an effect on the TLS setup. */
  readonly used: readonly string[];
  /** Reads the files again, so call it for each connection. Throws if they cannot be used. */
  readonly createContext: () => SecureContext;
}

/**
 * The parts of the TLS setup that each property provides. Properties that end in `location` name a file, and the others contain
 * PEM text.
 */
const PARTS: Readonly<Record<string, readonly Part[]>> = {
  'ssl.truststore.location': ['ca'],
  'ssl.truststore.certificates': ['ca'],
  'ssl.keystore.location': ['cert', 'key'],
  'ssl.keystore.certificate.chain': ['cert'],
  'ssl.keystore.key': ['key'],
  'ssl.ca.location': ['ca'],
  'ssl.certificate.location': ['cert'],
  'ssl.key.location': ['key'],
};

const MODIFIERS = ['ssl.truststore.type', 'ssl.keystore.type', 'ssl.keystore.password', 'ssl.key.password'];
const PEM_BLOCK = /(-----BEGIN [A-Z\d ]+-----)([^-]*)(-----END [A-Z\d ]+-----)/g;

/**
 * Reads the TLS properties, or returns undefined if none provides a certificate.
 * @param readFile undefined if the author of the properties may not name files
 */
export function readTlsProperties(
  properties: ReadonlyMap<string, string>,
  readFile: ReadFile | undefined,
): TlsProperties | undefined {
  const names = Object.keys(PARTS)
    .filter((name) => properties.get(name) && partsOf(name, properties).length > 0)
    .filter((name) => readFile !== undefined || !name.endsWith('location'));
  if (names.length === 0) return undefined;
  const readOptions = (): SecureContextOptions => {
    const options: Partial<Record<Part, Buffer | string>> = {};
    for (const name of names) {
      const value = properties.get(name) ?? '';
      const content =
        readFile !== undefined && name.endsWith('location') ? readFile(value) : withLineBreaks(value);
      for (const part of partsOf(name, properties)) {
        if (part !== 'pfx' && !content.includes('-----BEGIN '))
          throw new Error(`'${name}' is not in the PEM format`);
        options[part] = content;
      }
    }
    if ('cert' in options !== 'key' in options)
      throw new Error('a client needs both a certificate and its key');
    return {
      ...options,
      passphrase: properties.get('pfx' in options ? 'ssl.keystore.password' : 'ssl.key.password'),
    };
  };
  return {
    used: [...names, ...MODIFIERS],
    createContext: () => {
      try {
        return createSecureContext(readOptions());
      } catch (cause) {
        throw new Error(`The certificates of ${names.join(', ')} cannot be used: ${messageOf(cause)}`, {
          cause,
        });
      }
    },
  };
}

/**
 * Returns the TLS parts that a property provides. Node.js cannot read JKS stores or PKCS12 trust stores, so they are ignored and
 * NODE_EXTRA_CA_CERTS applies.
 */
function partsOf(name: string, properties: ReadonlyMap<string, string>): readonly Part[] {
  const parts = PARTS[name] ?? [];
  if (!name.endsWith('store.location')) return parts;
  const typeOrPath = properties.get(name.replace('location', 'type')) ?? properties.get(name) ?? '';
  if (/(pem|crt)$/i.test(typeOrPath)) return parts;
  return name === 'ssl.keystore.location' && /(pkcs12|p12|pfx)$/i.test(typeOrPath) ? ['pfx'] : [];
}

/** Restores the line breaks of PEM text. OpenSSL needs them, but continued lines in a properties file lose them. */
function withLineBreaks(pem: string): string {
  return [...pem.matchAll(PEM_BLOCK)]
    .flatMap(([, begin, body = '', end]) => [
      begin,
      ...(body.replace(/\s/g, '').match(/.{1,64}/g) ?? []),
      end,
    ])
    .join('\n');
}
