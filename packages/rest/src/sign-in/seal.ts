/** Encrypts and authenticates what a session cookie or a link to a document holds, as a JWE (RFC 7516, ADR 73). */
import { hkdfSync, randomBytes } from 'node:crypto';
import { deflateRawSync, inflateRawSync } from 'node:zlib';

/** Loaded with the first session, because most servers never see one. */
const jose = () => import('jose');

const ALGORITHMS = { alg: 'dir', enc: 'A256GCM' } as const;
const ID_BYTES = 18;
const KEY_BYTES = 32;

export function newSessionId(): string {
  return randomBytes(ID_BYTES).toString('base64url');
}

/** The id comes first and in the clear. The key is derived with it, so it cannot be changed. */
export function sessionIdOf(sealed: string): string {
  return sealed.split('.', 1)[0] ?? '';
}

/** @param keyId says in the clear which secret opens it */
export async function seal(id: string, content: object, secret: string, keyId?: string): Promise<string> {
  const { CompactEncrypt } = await jose();
  // Tokens are base64 already. Compressed, they do not grow by another third.
  const jwe = await new CompactEncrypt(deflateRawSync(JSON.stringify(content)))
    .setProtectedHeader({ ...ALGORITHMS, ...(keyId === undefined ? {} : { kid: keyId }) })
    .encrypt(keyOf(secret, id));
  return `${id}.${jwe}`;
}

/** Undefined unless it was sealed with this secret. */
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

/** Nothing proves it before `unseal` has succeeded. */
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
