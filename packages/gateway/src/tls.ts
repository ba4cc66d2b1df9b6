/** Encrypted connections: the settings `security.*` (spec 01 §8.2, §8.3), and the files that they name. */
import { X509Certificate, createPrivateKey } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import { messageOf } from '@grevy/protocol/message-of';
import { pemOf } from '@grevy/runtime/pem';

export interface TlsSettings {
  readonly enabled: boolean;
  /** The PEM file with the server's certificate, followed by any intermediate certificates. */
  readonly certificateChainPath: string | undefined;
  /** The PEM file with the server's private key. */
  readonly privateKeyPath: string | undefined;
  /**
   * The PEM file with the certificate authorities (CAs) for mutual TLS. Clients must present a certificate signed by one of them.
   */
  readonly clientCaPath: string | undefined;
}

/** The PEM contents of a server's TLS files. If `clientCa` is set, clients must present a certificate signed by it. */
export interface TlsKeys {
  readonly certificateChain: Uint8Array;
  readonly privateKey: Uint8Array;
  readonly clientCa?: Uint8Array;
}

/** Converts the keys into options for `node:tls`. */
export function contextOf({ certificateChain, privateKey, clientCa }: TlsKeys): SecureContextOptions {
  const own = { cert: Buffer.from(certificateChain), key: Buffer.from(privateKey) };
  return clientCa === undefined ? own : { ...own, ca: Buffer.from(clientCa) };
}

/**
 * Reads and validates the TLS files. Returns undefined if TLS is disabled.
 * @throws Error if a file is not configured or missing (with Zeebe's messages), is invalid, or if the key does not match the
 * certificate
 */
export function readTlsKeys(settings: TlsSettings): TlsKeys | undefined {
  if (!settings.enabled) return undefined;
  const chainPath = named(settings.certificateChainPath, 'certificate chain');
  const keyPath = named(settings.privateKeyPath, 'private key');
  const certificateChain = contentOf(chainPath, 'certificate chain');
  const privateKey = contentOf(keyPath, 'private key');
  const certificate = parsed(chainPath, 'certificate chain', () => new X509Certificate(certificateChain));
  const key = parsed(keyPath, 'private key', () => createPrivateKey(privateKey));
  if (!certificate.checkPrivateKey(key)) {
    throw new Error(`The private key in '${keyPath}' does not belong to the certificate in '${chainPath}'.`);
  }
  parsed(chainPath, 'certificate chain', () =>
    createSecureContext({ cert: certificateChain, key: privateKey }),
  );
  if (settings.clientCaPath === undefined) return { certificateChain, privateKey };
  const clientCa = contentOf(settings.clientCaPath, 'client CA certificate');
  parsed(settings.clientCaPath, 'client CA certificate', () => new X509Certificate(clientCa));
  return { certificateChain, privateKey, clientCa };
}

type What = 'certificate chain' | 'private key' | 'client CA certificate';

function named(path: string | undefined, what: What): string {
  if (path !== undefined && path !== '') return path;
  throw new Error(
    `Expected to find a valid path to a ${what} but none was found. Edit the gateway configuration file to provide one or to disable TLS.`,
  );
}

function contentOf(path: string, what: What): Buffer {
  try {
    return pemOf(readFileSync(path));
  } catch (cause) {
    if (cause instanceof Error && 'code' in cause && cause.code !== 'ENOENT') {
      throw new Error(`Expected to read a ${what} from '${path}', but ${cause.message}`, { cause });
    }
    throw new Error(
      `Expected to find a ${what} file at the provided location '${path}' but none was found.`,
      {
        cause,
      },
    );
  }
}

function parsed<T>(path: string, what: What, parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    const reason = messageOf(cause);
    throw new Error(`Expected to find a PEM ${what} in '${path}', but it cannot be read: ${reason}`, {
      cause,
    });
  }
}
