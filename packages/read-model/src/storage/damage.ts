/**
 * A file that SQLite cannot read is moved aside and kept. The server goes on with a new one, into which the readable history is
 * saved (`restoring/older-file/merge-damaged-file.ts`).
 */
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { closedFilesReleased } from './file-release.js';

/** Whether an error says that the file is no database, or not a whole one. */
export function isDamage(error: unknown): boolean {
  const texts = [error, error instanceof Error ? error.cause : undefined].map(String);
  return texts.some((text) => /malformed|not a database|database corruption/i.test(text));
}

/** Remembers for the next start what was found while others had the file open. */
export function markDamaged(file: string): void {
  writeFileSync(markOf(file), '');
}

export function isMarkedDamaged(file: string): boolean {
  return existsSync(markOf(file));
}

/** The history of a damaged file is noted as yet to be saved. @returns where the file is now */
export function moveAside(file: string, nowMs: number): string {
  const reason = isMarkedDamaged(file) ? 'damaged' : 'replaced';
  const target = `${file}.${reason}-${new Date(nowMs).toISOString().replaceAll(/[:.]/g, '-')}`;
  // The note comes first, because after a crash nothing else would lead to the moved file.
  if (reason === 'damaged' && existsSync(file))
    writeFileSync(salvageNoteOf(file), basename(target), { flush: true });
  // The log of writes belongs to its file.
  for (const part of ['', '-wal']) if (existsSync(file + part)) renameSync(file + part, target + part);
  rmSync(`${file}-shm`, { force: true });
  rmSync(markOf(file), { force: true });
  return target;
}

/** Puts a whole copy in the place of a file that nobody has open. A damaged file is always kept. */
export function replaceReadModel(
  file: string,
  copy: string,
  { keepsReplaced, nowMs }: { readonly keepsReplaced: boolean; readonly nowMs: number },
): void {
  if (keepsReplaced || isMarkedDamaged(file)) moveAside(file, nowMs);
  else removeDatabase(file);
  renameSync(copy, file);
  // A damaged file may have the history that an incomplete copy lacks.
  if (!keepsReplaced) endSalvage(file);
}

/** Removes a file that nobody has open, with its write-ahead log. */
export function removeDatabase(file: string): void {
  for (const part of ['', '-wal', '-shm']) rmSync(file + part, { force: true });
}

/** As `removeDatabase`, for a file that this thread has just closed. */
export async function removeClosedDatabase(file: string): Promise<void> {
  await closedFilesReleased();
  removeDatabase(file);
}

/** The damaged file whose history has yet to be saved; undefined if there is none. */
export function fileToSalvage(file: string): string | undefined {
  const note = salvageNoteOf(file);
  return existsSync(note) ? join(dirname(file), readFileSync(note, 'utf8')) : undefined;
}

export function endSalvage(file: string): void {
  rmSync(salvageNoteOf(file), { force: true });
}

function salvageNoteOf(file: string): string {
  return `${file}.to-salvage`;
}

function markOf(file: string): string {
  return `${file}.is-damaged`;
}
