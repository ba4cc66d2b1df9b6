/**
 * A file that SQLite cannot read is moved aside and kept. The server goes on with a new one, into which the readable history is
 * saved (`restoring/older-file/merge-damaged-file.ts`).
 */
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** Whether an error means that the file is corrupt or is not a database. */
export function isDamage(error: unknown): boolean {
  const texts = [error, error instanceof Error ? error.cause : undefined].map(String);
  return texts.some((text) => /malformed|not a database|database corruption/i.test(text));
}

/** Creates an error with SQLite's own message for corruption, so that it is handled like any damage that SQLite finds. */
export function damage(finding: string): Error {
  return new Error(`database disk image is malformed: ${finding}`);
}

/** Marks the file as damaged for the next start, because the damage was found while the file was in use. */
export function markDamaged(file: string): void {
  writeFileSync(markOf(file), '');
}

export function isMarkedDamaged(file: string): boolean {
  return existsSync(markOf(file));
}

/**
 * Moves a file aside. If it is damaged, a note records that its history has yet to be salvaged.
 * @returns the new path of the file
 */
export function moveAside(file: string, nowMs: number): string {
  const reason = isMarkedDamaged(file) ? 'damaged' : 'replaced';
  const target = `${file}.${reason}-${new Date(nowMs).toISOString().replaceAll(/[:.]/g, '-')}`;
  // Write the salvage note before moving the file, because after a crash nothing else would point to the moved file.
  if (reason === 'damaged' && existsSync(file))
    writeFileSync(salvageNoteOf(file), basename(target), { flush: true });
  // The write-ahead log is moved together with its database file.
  for (const part of ['', '-wal']) if (existsSync(file + part)) renameSync(file + part, target + part);
  rmSync(`${file}-shm`, { force: true });
  rmSync(markOf(file), { force: true });
  return target;
}

/**
 * Replaces a closed database file with a copy. The replaced file is moved aside instead of deleted if it is damaged, or if
 * `keepsReplaced` is set.
 */
export function replaceReadModel(
  file: string,
  copy: string,
  { keepsReplaced, nowMs }: { readonly keepsReplaced: boolean; readonly nowMs: number },
): void {
  if (keepsReplaced || isMarkedDamaged(file)) moveAside(file, nowMs);
  else removeDatabase(file);
  renameSync(copy, file);
  // Without `keepsReplaced`, the copy has the complete history, so nothing has to be recovered from a damaged file. Otherwise
  // that recovery stays pending, because the damaged file may have history that the copy lacks.
  if (!keepsReplaced) endSalvage(file);
}

/** Removes a file that nobody has open, with its write-ahead log. */
export function removeDatabase(file: string): void {
  for (const part of ['', '-wal', '-shm']) rmSync(file + part, { force: true });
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
