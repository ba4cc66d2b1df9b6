/** Encrypts and authenticates the content of a session cookie or of a document link, as a JWE (RFC 7516, ADR 73). */
import { hkdfSync, randomBytes } from 'node:crypto';
import { deflateRawSync, inflateRawSync } from 'node:zlib';

/** The library is loaded with the first session, because most servers never have one. */
const jose = () => import('jose');

const ALGORITHMS = { alg: 'dir', enc: 'A256GCM' } as const;
const ID_BYTES = 18;
const KEY_BYTES = 32;

export function newSessionId(): string {
  return randomBytes(ID_BYTES).toString('base64url');
}

/**
 * Returns the session ID, which is the unencrypted prefix of the sealed text. Tampering with it makes decryption fail, because
 * the encryption key is derived from it.
 */
export function sessionIdOf(sealed: string): string {
  return sealed.split('.', 1)[0] ?? '';
}

/**
 * Encrypts and authenticates the content with the secret.
 * @param keyId an unencrypted hint that identifies the secret needed for unsealing
 */
export async function seal(id: string, content: object, secret: string, keyId?: string): Promise<string> {
  const { CompactEncrypt } = await jose();
  // The content may include tokens, which are already Base64. The JWE encodes them in Base64 again, which would make them another
  // third larger, so the content is compressed first.
  const jwe = await new CompactEncrypt(deflateRawSync(JSON.stringify(content)))
    .setProtectedHeader({ ...ALGORITHMS, ...(keyId === undefined ? {} : { kid: keyId }) })
    .encrypt(keyOf(secret, id));
  return `${id}.${jwe}`;
}

/** Decrypts a sealed text. Returns undefined unless it was sealed with this secret. */
export async function unseal<Content>(sealed: string, secret: string): Promise<Content | undefined> {
  const { compactDecrypt } = await jose();
  const id = sessionIdOf(sealed);
  try {
    const { plaintext } = await compactDecrypt(sealed.slice(id.length + 1), keyOf(secret, id), {
      keyManagementAlgorithms: [ALGORITHMS.alg],
      contentEncryptionAlgorithms: [ALGORITHMS.enc],
    });
    return JSON.parse(inflateRawSync(plaintext).toString()) as Content;
  } catch {
    return undefined;
  }
}

/** Returns the key ID of a sealed text. It must not be trusted until `unseal` has succeeded. */
export async function keyIdOf(sealed: string): Promise<string | undefined> {
  const { decodeProtectedHeader } = await jose();
  try {
    return decodeProtectedHeader(sealed.slice(sessionIdOf(sealed).length + 1)).kid;
  } catch {
    return undefined;
  }
}

function keyOf(secret: string, id: string): Uint8Array {
  return new Uint8Array(hkdfSync('sha256', secret, id, 'grevy session 1', KEY_BYTES));
}
