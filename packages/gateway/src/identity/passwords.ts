/** Password hashes with scrypt (spec 32 §2). They are computed on the thread pool, and only a few at a time. */
import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { HashQueue } from './hash-queue.js';

/** The binary logarithm of scrypt's N. It may be raised, because each stored hash records the cost that it was made with. */
const COST = 15;
const BLOCK_SIZE = 8;
const SALT_BYTES = 16;
const DIGEST_BYTES = 32;
/** Matches a stored hash, which is in the PHC string format. */
const HASH = /^\$scrypt\$ln=(\d\d?),r=8,p=1\$([\w+/]+)\$([\w+/]{43})$/;

/** All gateways in a process share this queue, because they share one thread pool, which also writes the log. */
const queue = new HashQueue();

/**
 * Hashes a password with a random salt.
 * @throws GrpcError (RESOURCE_EXHAUSTED) if too many hashes are waiting
 */
export async function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(SALT_BYTES);
  const digest = await queue.run('', () => digestOf(password, salt, COST));
  return `$scrypt$ln=${COST},r=${BLOCK_SIZE},p=1$${unpadded(salt)}$${unpadded(digest)}`;
}

/**
 * Whether a password matches a hash. For an unknown user, pass undefined: the check then takes as long as for a wrong password.
 * @param address the client's address, by which waiting hashes take turns
 * @throws GrpcError (RESOURCE_EXHAUSTED) if too many hashes are waiting
 */
export async function verifyPassword(
  password: string,
  passwordHash: string | undefined,
  address = '',
): Promise<boolean> {
  const [, cost = COST, salt = '', expected] = HASH.exec(passwordHash ?? '') ?? [];
  const digest = await queue.run(address, () =>
    digestOf(password, Buffer.from(salt, 'base64'), Number(cost)),
  );
  return expected !== undefined && timingSafeEqual(digest, Buffer.from(expected, 'base64'));
}

/** Hashes and verifies passwords. A simulation has no thread pool, so it supplies its own implementation. */
export interface PasswordHashing {
  readonly hash: typeof hashPassword;
  readonly verify: typeof verifyPassword;
}

export const SCRYPT: PasswordHashing = { hash: hashPassword, verify: verifyPassword };

function unpadded(bytes: Buffer): string {
  return bytes.toString('base64').replace(/=+$/, '');
}

function digestOf(password: string, salt: Buffer, cost: number): Promise<Buffer> {
  const N = 2 ** cost;
  const options = { N, r: BLOCK_SIZE, p: 1, maxmem: 256 * N * BLOCK_SIZE };
  return new Promise((resolve, reject) => {
    // Normalize the password, because different systems encode the same accented letter differently.
    scrypt(password.normalize('NFC'), salt, DIGEST_BYTES, options, (error, digest) =>
      error === null ? resolve(digest) : reject(error),
    );
  });
}
