/** The file in which a broker keeps the secret of its installation. No backup, checkpoint or snapshot has it (ADR 73). */
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '@grevy/broker';
import type { Logger } from '@grevy/gateway';
import { MIN_SESSION_SECRET_LENGTH } from '../limits.js';
import type { OwnSecret } from './shared-secret.js';

const OWNER_ONLY = 0o600;

export function secretFileOf(dataDirectory: string): string {
  return join(dataDirectory, 'session-secret');
}

/**
 * Reads the session secret from its file, or creates it at the first start. If the file cannot be used, the server starts anyway,
 * but its sessions end when the process ends.
 * @param file undefined for a server without a data directory
 */
export async function openSecretFile(
  file: string | undefined,
  nowMs: number,
  logger: Logger,
): Promise<OwnSecret> {
  const stored = file === undefined ? '' : await readFile(file, 'utf8').catch(() => '');
  let value = stored;
  const replace = async (secret: string): Promise<void> => {
    value = secret;
    if (file === undefined) return;
    await writeFileAtomically(file, secret, OWNER_ONLY).catch((error: unknown) =>
      logger.warn(
        { error },
        `${file} cannot be written, so sessions may end when this server stops. Set grevy.monitor.signIn.sessionSecret to keep them.`,
      ),
    );
  };
  // The secret begins with a timestamp, so that the oldest secret of a cluster sorts first.
  if (stored.length < MIN_SESSION_SECRET_LENGTH)
    await replace(`${nowMs}-${randomBytes(32).toString('base64url')}`);
  return { read: () => value, replace };
}
