/** The document stores of a server, and the limits of uploads. */
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { invalidArgument } from '../problem.js';
import type { DocumentQuotas } from './document-quota.js';
import type { DocumentStore } from './document-store.js';

export interface DocumentLimits {
  readonly maxFileBytes: number;
  readonly maxRequestBytes: number;
  readonly quotas?: DocumentQuotas | undefined;
}

export interface DocumentStores extends DocumentLimits {
  /** The stores, whose IDs are in lower case. */
  readonly stores: readonly DocumentStore[];
  readonly defaultStoreId: string;
}

/**
 * Returns the store with the given ID, or the default store.
 * @throws Problem (400) if no store has that ID
 */
export function storeOf({ stores, defaultStoreId }: DocumentStores, storeId?: string): DocumentStore {
  const wanted = storeId === undefined || storeId === '' ? defaultStoreId : storeId.toLowerCase();
  const store = stores.find(({ id }) => id === wanted);
  if (store !== undefined) return store;
  const known = stores.map(({ id }) => id).join(', ');
  throw invalidArgument(errorMessageOf('UNKNOWN_DOCUMENT_STORE', storeId ?? '', known));
}

/** Returns one store for each distinct storage. Several store IDs may share a storage. */
export function distinctStores({ stores }: DocumentStores): readonly DocumentStore[] {
  return stores.filter((store) => stores.find(({ storage }) => storage === store.storage) === store);
}

export function writableStores(stores: DocumentStores): readonly DocumentStore[] {
  return distinctStores(stores).filter(({ storage }) => storage.isReadOnly !== true);
}

/**
 * Returns the store for an upload. If the default store is read-only, as in a restored copy that shares it, a writable store is
 * used instead.
 * @throws Problem (400) for an unknown store ID
 */
export function storeOfUpload(stores: DocumentStores, storeId?: string): DocumentStore {
  const store = storeOf(stores, storeId);
  return store.storage.isReadOnly === true && !storeId ? (writableStores(stores)[0] ?? store) : store;
}
