/**
 * Loses the directory entries that were not synced, as POSIX allows after a power cut. ext4 alone would hide a missing sync,
 * because the sync of any file also commits all earlier changes of directories.
 */
import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const require = createRequire(import.meta.url);
const RECORDER = require.resolve('./record-directory-syncs.cjs');
const { RECORDS, idOf, recordEntries } = require(RECORDER);

/** The environment of a server whose syncs are to be recorded. */
export const RECORDING_SYNCS = { NODE_OPTIONS: `--require ${JSON.stringify(RECORDER)}` };

/** SQLite and `nats-server` manage these entries in native code, which the recorder cannot see. */
const UNOBSERVED = /^jetstream$|-(wal|shm|journal)$/;

/** Takes all present entries below `root` as durable, and records the syncs from now on. */
export function syncAllEntries(root: string): void {
  mkdirSync(join(root, RECORDS), { recursive: true });
  for (const directory of directoriesOf(root)) recordEntries(directory);
}

/** Gives each directory the entries of its last sync: new names vanish, and removed or replaced files come back. */
export function loseUnsyncedEntries(root: string): void {
  const records = join(root, RECORDS);
  const present = new Map(directoriesOf(root).map((path) => [idOf(path), path]));
  const rebuild = (id: string, target: string) => {
    mkdirSync(target, 0o700);
    for (const entry of lastEntries(join(records, `${id}.jsonl`))) {
      if (UNOBSERVED.test(entry.name)) continue;
      if (entry.isDirectory) rebuild(entry.id, join(target, entry.name));
      else linkSync(join(records, entry.id), join(target, entry.name));
    }
    for (const name of present.has(id) ? readdirSync(present.get(id)) : [])
      if (UNOBSERVED.test(name)) renameSync(join(present.get(id), name), join(target, name));
  };
  const rebuilt = join(records, 'rebuilt');
  rebuild(idOf(root), rebuilt);
  for (const name of readdirSync(root)) if (name !== RECORDS) rmSync(join(root, name), { recursive: true });
  for (const name of readdirSync(rebuilt)) renameSync(join(rebuilt, name), join(root, name));
  rmSync(records, { recursive: true });
  syncAllEntries(root);
}

/** The paths of all entries below `root`. */
export const entriesBelow = (root: string): string[] =>
  readdirSync(root, { recursive: true })
    .filter((path) => !path.startsWith(RECORDS))
    .sort();

function directoriesOf(directory: string): string[] {
  const below = readdirSync(directory, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && entry.name !== RECORDS && !UNOBSERVED.test(entry.name),
  );
  return [directory, ...below.flatMap(({ name }) => directoriesOf(join(directory, name)))];
}

/** Threads may append out of order, and the cut may tear the last line. */
function lastEntries(record: string) {
  const lines = existsSync(record) ? readFileSync(record, 'utf8').split('\n') : [];
  const syncs = lines.filter((line) => line.endsWith(']}')).map((line) => JSON.parse(line));
  return syncs.sort((a, b) => a.time - b.time).at(-1)?.entries ?? [];
}
