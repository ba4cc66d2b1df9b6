/** Finds documents by uploader, age and references. A storage has no index, so each page reads a limited number of entries. */
import { DEFAULT_PAGE_ITEMS, type DocumentSelection } from '@grevy/api';
import { type Access, DEFAULT_TENANT_ID, hasAccessToTenant } from '@grevy/protocol';
import type { Call } from '../call.js';
import { DOCUMENT_READS_IN_FLIGHT, MAX_DOCUMENTS_READ_PER_PAGE } from '../limits.js';
import { invalidArgument } from '../problem.js';
import { CaseDocuments, type StoredDocument } from './case-documents.js';
import { type DocumentEntry, isExpired, keyOf, partsOfName, readEntry } from './document-entry.js';
import { quotaOwnerOf } from './document-quota.js';
import type { DocumentStore } from './document-store.js';
import { distinctStores, type DocumentStores } from './document-stores.js';
import { asDamaged } from './document-sweep.js';

export interface SelectedDocuments {
  readonly documents: readonly (StoredDocument & { readonly isReferenced: boolean })[];
  /** The cursor of the next page, or null on the last page. */
  readonly endCursor: string | null;
}

interface EntryName {
  readonly store: DocumentStore;
  readonly key: string;
  readonly cursor: string;
}

/**
 * Returns one page of the documents that match the selection.
 * @throws Problem (400) if the cursor belongs to another kind of search
 */
export async function selectDocuments(
  { filter, page }: DocumentSelection,
  call: Call,
): Promise<SelectedDocuments> {
  const { documents: stores, runtime } = call.services;
  const { after = '', limit = DEFAULT_PAGE_ITEMS } = page ?? {};
  if (!/^([0-9a-f]+:.+)?$/.test(after))
    throw invalidArgument('page.after is not the cursor of a page of documents.');
  const names = (await entryNames(stores, filter?.documentIds)).filter(({ cursor }) => cursor > after);
  const read = names.slice(0, MAX_DOCUMENTS_READ_PER_PAGE);
  const candidates = (await readEntries(read)).filter(
    ({ entry }) => isVisible(entry, call.access) && matches(entry, filter),
  );
  const references = new CaseDocuments(stores, await call.currentReadModel(), runtime.now());
  const unreferenced = new Set(await references.unreferenced(candidates));
  const found = candidates
    .map((document) => ({ ...document, isReferenced: !unreferenced.has(document) }))
    .filter(({ isReferenced }) => isReferenced === (filter?.isReferenced ?? isReferenced));
  const documents = found.slice(0, limit);
  const last = (found.length > limit ? documents : read).at(-1);
  return { documents, endCursor: last === undefined || last === names.at(-1) ? null : last.cursor };
}

/** Returns the names of the entries in all stores, sorted by cursor. */
async function entryNames(
  stores: DocumentStores,
  documentIds: readonly string[] | undefined,
): Promise<readonly EntryName[]> {
  const names = [];
  for (const store of distinctStores(stores)) {
    for (const key of new Set(documentIds?.map(keyOf) ?? (await store.storage.list('entries'))))
      names.push({ store, key, cursor: `${key}:${store.id}` });
  }
  return names.sort((one, other) => (one.cursor < other.cursor ? -1 : 1));
}

/**
 * Reads the entries that have not expired. A damaged entry is skipped, because it has no ID to show and must not hide the other
 * documents.
 */
async function readEntries(names: readonly EntryName[]): Promise<readonly (StoredDocument & EntryName)[]> {
  const documents = [];
  for (let first = 0; first < names.length; first += DOCUMENT_READS_IN_FLIGHT) {
    const reads = names.slice(first, first + DOCUMENT_READS_IN_FLIGHT).map(async (name) => {
      const { storage, clock } = name.store;
      const entry = await readEntry(storage, name.key).catch(asDamaged);
      return typeof entry === 'object' && !isExpired(entry, clock.now())
        ? [{ ...name, entry, holders: [] }]
        : [];
    });
    documents.push(...(await Promise.all(reads)).flat());
  }
  return documents;
}

/**
 * Returns whether the caller may see a document. The caller needs access to all of the uploader's tenants, because the document
 * may concern any of them.
 */
function isVisible({ tenantIds = [] }: DocumentEntry, access: Access): boolean {
  return (tenantIds.length === 0 ? [DEFAULT_TENANT_ID] : tenantIds).every((id) =>
    hasAccessToTenant(access, id),
  );
}

function matches(entry: DocumentEntry, filter: DocumentSelection['filter']): boolean {
  const { uploadedBy: name, uploadedBefore } = filter ?? {};
  if (uploadedBefore !== undefined && partsOfName(entry.uploadName).timeMs >= Date.parse(uploadedBefore))
    return false;
  if (name === undefined || name === entry.uploadedBy) return true;
  // A stored document may lack `uploadedBy`. Its uploader is then known only as the owner of the quota that the document was
  // charged to.
  return (['user', 'client'] as const).some((kind) => quotaOwnerOf({ kind, name }) === entry.charge?.owner);
}
