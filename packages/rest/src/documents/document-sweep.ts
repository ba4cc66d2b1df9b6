/** Frees the space of expired documents and of abandoned uploads. Several gateways may sweep one store at the same time. */
import {
  chargeOfName,
  DamagedDocumentError,
  instanceOfName,
  isExpired,
  partsOfName,
  readEntry,
} from './document-entry.js';
import type { DocumentStore } from './document-store.js';
import { type DocumentStores, writableStores } from './document-stores.js';
import { OBJECT_FOLDERS } from './object-storage.js';

/** Removes all documents during a purge. Entries are removed first, so that nobody finds a document without its content. */
export async function removeAllDocuments(stores: DocumentStores): Promise<void> {
  for (const { storage } of writableStores(stores)) {
    for (const folder of OBJECT_FOLDERS) {
      for (const name of await storage.list(folder)) await storage.remove(folder, name);
    }
  }
}

export async function removeExpiredDocuments(store: DocumentStore, stopped: AbortSignal): Promise<void> {
  const { storage, clock } = store;
  for (const name of await storage.list('expiries')) {
    if (stopped.aborted) return;
    const { key, timeMs } = partsOfName(name);
    if (!(timeMs <= clock.now())) continue;
    const entry = await readEntry(storage, key).catch(asDamaged);
    if (entry === 'damaged') continue;
    if (entry !== undefined && isExpired(entry, clock.now())) await store.remove(entry);
    else await storage.remove('expiries', name);
  }
}

/**
 * Removes the chunks that belong to no document: a crash or an outage has interrupted their upload or their deletion.
 * @param beforeMs uploads that began later may still be running
 */
export async function removeAbandonedUploads(
  { storage }: DocumentStore,
  beforeMs: number,
  stopped: AbortSignal,
): Promise<void> {
  await storage.removeUnfinished?.(beforeMs);
  const keys = new Set(await storage.list('entries'));
  for (const name of await storage.list('expiries')) {
    // Remove old expiry markers whose document is missing. A marker counts towards its owner's storage quota, and would otherwise
    // do so for ever.
    const isOld = ((chargeOfName(name) ?? instanceOfName(name))?.uploadedMs ?? Infinity) < beforeMs;
    if (isOld && !keys.has(partsOfName(name).key)) await storage.remove('expiries', name);
  }
  const chunksByKey = Map.groupBy(await storage.list('chunks'), (name) => partsOfName(name).key);
  for (const [key, names] of chunksByKey) {
    if (stopped.aborted) return;
    // A document that has an entry and the chunks of only one upload has nothing to clean up. This is the usual case, and it is
    // detected without reading the entry.
    if (keys.has(key) && new Set(names.map((name) => partsOfName(name).uploadName)).size === 1) continue;
    const entry = await readEntry(storage, key).catch(asDamaged);
    if (entry === 'damaged') continue;
    for (const name of names) {
      const { uploadName, timeMs } = partsOfName(name);
      if (uploadName !== entry?.uploadName && timeMs < beforeMs) await storage.remove('chunks', name);
    }
  }
}

/** Turns the error for a damaged entry into a value, so that the sweep neither stops nor deletes that document's content. */
export function asDamaged(error: unknown): 'damaged' {
  if (error instanceof DamagedDocumentError) return 'damaged';
  throw error;
}
