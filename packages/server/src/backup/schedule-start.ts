/**
 * Records when a schedule for backups, or for their retention, was first configured on a broker. The time is stored, so that
 * restarts do not postpone the first run.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '@grevy/broker';

export async function scheduleStart(dataDirectory: string, nowMs: number): Promise<number> {
  const file = join(dataDirectory, 'backups-scheduled-since');
  const storedMs = Date.parse((await readFile(file, 'utf8').catch(() => '')).trim());
  // A stored time that is missing, unreadable or in the future fails this test, and is replaced by the current time below.
  if (storedMs <= nowMs) return storedMs;
  // A full disk must not prevent the start.
  await writeFileAtomically(file, `${new Date(nowMs).toISOString()}\n`).catch(() => undefined);
  return nowMs;
}
