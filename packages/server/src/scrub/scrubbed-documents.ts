/**
 * Lets the scrubber verify the documents that are stored in directories, so that damage is noticed while a backup still has an
 * intact copy.
 */
import { join } from 'node:path';
import type { ScrubbedStore } from '@grevy/broker';
import { systemErrorCode } from '@grevy/log';
import type { ScrubProgress } from '@grevy/read-model';
import { DamagedDocumentError, DocumentStore, readEntry } from '@grevy/rest';
import type { Pace } from '@grevy/runtime';
import { FileStorage } from '../documents/file-storage.js';
import { MAX_NAMED_DAMAGED_DOCUMENTS } from '../limits.js';
import { identityOnDisk } from './identity-on-disk.js';
import { type ProgressPlace, type ScrubbedPart, StoredPasses } from './stored-passes.js';

/**
 * A clock that always returns the time 0, at which no document has expired. It keeps the scrubber from removing expired
 * documents, which a separate cleanup task does.
 */
const STOPPED_CLOCK = { now: () => 0 };

export function scrubbedDocuments(directories: readonly string[], place: ProgressPlace): ScrubbedStore {
  const damaged = new Set<string>();
  const partOf = (directory: string): ScrubbedPart => ({
    id: `${directory} ${identityOnDisk(directory)}`,
    async scrub(pace, progress) {
      const findings = await findDamage(directory, pace, progress);
      damaged.delete(directory);
      if (findings.length === 0) return true;
      damaged.add(directory);
      const named = findings.slice(0, MAX_NAMED_DAMAGED_DOCUMENTS).join(' ');
      throw new Error(
        `${named} Restore a backup, or delete the entries (${findings.length} in all) and upload the documents again.`,
      );
    },
  });
  const parts = directories.map(partOf);
  const schedule = new StoredPasses('scrub-documents.json', place, () => parts);
  return {
    name: 'document directory',
    isDamaged: () => damaged.size > 0,
    verify: (pace) => schedule.runDue(pace),
    schedule,
  };
}

/**
 * Verifies the documents in a directory, and returns a description of each damaged one. The saved progress never moves past a
 * damaged document, so that the damage is found again after a restart.
 */
async function findDamage(
  directory: string,
  pace: Pace,
  progress: ScrubProgress,
): Promise<readonly string[]> {
  const findings: string[] = [];
  const store = new DocumentStore(directory, new FileStorage(directory), STOPPED_CLOCK);
  const { position = '' } = progress;
  for (const key of (await store.storage.list('entries')).filter((name) => name > position).sort()) {
    const damage = await damageOf(store, key, pace);
    if (damage !== undefined) findings.push(`${damage} Its entry is ${join(directory, 'entries', key)}.`);
    if (findings.length === 0) await progress.advance(() => key);
    await pace({ requests: 1 });
  }
  return findings;
}

async function damageOf(store: DocumentStore, key: string, pace: Pace): Promise<string | undefined> {
  try {
    const entry = await readEntry(store.storage, key);
    if (entry === undefined) return undefined;
    // The content is read only to verify it: the store compares the document's hash at the last chunk.
    for await (const chunk of store.contentOf(entry)) await pace({ requests: 1, copiedBytes: chunk.length });
  } catch (error) {
    if (error instanceof DamagedDocumentError) return error.message;
    if (systemErrorCode(error) === 'EIO') return 'The disk cannot read a document.';
    // Errors of the operating system are rethrown. Any other error means that the document was deleted while it was being read,
    // which is not damage.
    if (systemErrorCode(error) !== undefined) throw error;
  }
  return undefined;
}
