/** Decides which documents belong to removed process instances and messages, and which of them nothing else refers to (ADR 125). */
import { FULL_ACCESS } from '@grevy/protocol';
import { append } from '@grevy/protocol/grouping';
import {
  digestOf,
  type DocumentReference,
  existingInstances,
  inPages,
  type ReadModel,
  UPLOADED_FOR_HOLDER,
} from '@grevy/read-model';
import { type DocumentEntry, instanceOf, instanceOfName, partsOfName, readEntry } from './document-entry.js';
import type { DocumentStore } from './document-store.js';
import { type DocumentStores, writableStores } from './document-stores.js';
import { asDamaged } from './document-sweep.js';

export interface StoredDocument {
  readonly store: DocumentStore;
  readonly entry: DocumentEntry;
  /** The keys of the instances and messages that refer to the document. */
  readonly holders: readonly number[];
}

export interface FoundDocuments {
  readonly own: readonly StoredDocument[];
  /**
   * The number of referenced documents that are not in `own`, because they are damaged or do not really belong to the reference
   * (see `belongsTo`).
   */
  readonly otherCount: number;
}

/** Returns a pseudo-reference that matches all documents uploaded for the given process instance. */
export function uploadsFor(holder: number, releasedMs: number | null = null): DocumentReference {
  return { holder, document: UPLOADED_FOR_HOLDER, proof: '', tenantId: '', releasedMs, isErased: 0 };
}

/**
 * Finds and deletes the documents of process instances. It lists the document stores only once, so create a new object for each
 * request or cleanup run.
 */
export class CaseDocuments {
  #uploads: ReadonlyMap<number, readonly string[]> | undefined;

  /**
   * Creates the finder for the documents of process instances and messages.
   * @param nowMs the current time on the clock by which messages expire
   */
  constructor(
    private readonly stores: DocumentStores,
    private readonly readModel: ReadModel,
    private readonly nowMs: number,
  ) {}

  /** The keys of the documents that were uploaded for each process instance. */
  async uploads(): Promise<ReadonlyMap<number, readonly string[]>> {
    if (this.#uploads !== undefined) return this.#uploads;
    const uploads = new Map<number, string[]>();
    for (const { storage } of writableStores(this.stores)) {
      for (const name of await storage.list('expiries')) {
        const marker = instanceOfName(name);
        if (marker !== undefined) append(uploads, marker.instance, partsOfName(name).key);
      }
    }
    return (this.#uploads = uploads);
  }

  /**
   * Finds the referenced documents. It searches all stores, because a reference may omit its store and the default store can
   * change.
   */
  async find(references: readonly DocumentReference[]): Promise<FoundDocuments> {
    const byKey = new Map<string, DocumentReference[]>();
    for (const reference of references) {
      const { holder, document } = reference;
      const keys = document === UPLOADED_FOR_HOLDER ? (await this.uploads()).get(holder) : [document];
      for (const key of keys ?? []) append(byKey, key, reference);
    }
    const own = [];
    let otherCount = 0;
    for (const store of writableStores(this.stores)) {
      for (const [key, naming] of byKey) {
        const entry = await readEntry(store.storage, key).catch(asDamaged);
        if (entry === undefined) continue;
        if (entry !== 'damaged' && naming.some((reference) => belongsTo(entry, reference)))
          own.push({ store, entry, holders: naming.map(({ holder }) => holder) });
        else otherCount += 1;
      }
    }
    return { own, otherCount };
  }

  /**
   * Returns the documents to which nothing refers. The read model must have caught up.
   * @param ignoredHolders the instances and messages that are about to be erased
   */
  unreferenced(
    all: readonly StoredDocument[],
    ignoredHolders: readonly number[] = [],
  ): Promise<StoredDocument[]> {
    const { readModel, nowMs } = this;
    const ignored = new Set(ignoredHolders);
    return inPages(all, async (page) => {
      const documents = page.map(({ entry: { documentId, contentHash } }) => ({ documentId, contentHash }));
      const naming = new Set(page.flatMap(({ holders }) => holders.filter((key) => ignored.has(key))));
      const held = new Set(
        await readModel.ask('held-documents', { documents, ignoredHolders: [...naming], nowMs }, FULL_ACCESS),
      );
      const owners = page.flatMap(({ entry }) => instanceOf(entry) ?? []).filter((key) => !ignored.has(key));
      const existing = await existingInstances(readModel, owners);
      return page.filter(({ entry }, index) => !held.has(index) && !existing.has(instanceOf(entry) ?? 0));
    });
  }

  /** Deletes the given documents unless something still refers to them. Returns the number of deleted documents. */
  async deleteUnreferenced(documents: readonly StoredDocument[]): Promise<number> {
    const unreferenced = await this.unreferenced(documents);
    for (const { store, entry } of unreferenced) await store.remove(entry);
    return unreferenced.length;
  }
}

/**
 * Returns whether a reference really refers to this document. The ID alone is not enough, because anybody can write an ID into a
 * variable. The content hash must match too, and the reference must come from one of the uploader's tenants.
 */
function belongsTo(
  entry: DocumentEntry,
  { holder, document, proof, tenantId, releasedMs, isErased }: DocumentReference,
): boolean {
  // If the document was uploaded after the referring instance or message was removed, it merely reuses the ID, and is not the
  // document that was referred to.
  if (releasedMs !== null && partsOfName(entry.uploadName).timeMs > releasedMs) return false;
  // A document with its own expiry date is kept when its process instance is removed, unless that instance is erased.
  if (releasedMs !== null && isErased === 0 && entry.metadata.expiresAt !== null) return false;
  if (document === UPLOADED_FOR_HOLDER) return instanceOf(entry) === holder;
  return proof === digestOf(entry.contentHash) && entry.tenantIds?.includes(tenantId) !== false;
}
