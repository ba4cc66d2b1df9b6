/** Password hashes with scrypt (spec 32 §2). They are computed on the thread pool, and only a few at a time. */
import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { HashQueue } from './hash-queue.js';

/** The binary logarithm of scrypt's N. A hash names its own cost, so this may be raised. */
const COST = 15;
const BLOCK_SIZE = 8;
const SALT_BYTES = 16;
const DIGEST_BYTES = 32;
/** The PHC string format. */
const HASH = /^\$scrypt\$ln=(\d\d?),r=8,p=1\$([\w+/]+)\$([\w+/]{43})$/;

/** The process has one thread pool, which also writes the log, so all of its gateways share this. */
const queue = new HashQueue();

/** @throws GrpcError (RESOURCE_EXHAUSTED) while too many hashes wait */
export async function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(SALT_BYTES);
  const digest = await queue.run('', () => digestOf(password, salt, COST));
  return `$scrypt$ln=${COST},r=${BLOCK_SIZE},p=1$${unpadded(salt)}$${unpadded(digest)}`;
}

/**
 * @param passwordHash undefined for an unknown user, who takes the same time to refuse as a wrong password
 * @param address where the password comes from
 * @throws GrpcError (RESOURCE_EXHAUSTED) while too many hashes wait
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

/** How a gateway stores and checks passwords. A simulation has no thread pool, and brings its own. */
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
    // Keyboards of different systems compose the same letter differently.
    scrypt(password.normalize('NFC'), salt, DIGEST_BYTES, options, (error, digest) =>
      error === null ? resolve(digest) : reject(error),
    );
  });
}
