/** Which document stores a server has. */
import type { DocumentLimits } from '@grevy/rest';
import type { S3Settings } from '../backup/s3-backup-store.js';

export type DocumentStoreSettings =
  /** The store is the data directory of a single broker, or the replicated stream of a cluster. Backups include its documents. */
  | { readonly kind: 'built-in' }
  /** A directory, which all gateways of a cluster must share. */
  | { readonly kind: 'directory'; readonly directory: string }
  | { readonly kind: 's3'; readonly s3: S3Settings; readonly defaultLifetimeMs?: number | undefined };

export interface DocumentSettings extends DocumentLimits {
  /** The stores by their lower-case IDs. */
  readonly stores: Readonly<Record<string, DocumentStoreSettings>>;
  readonly defaultStoreId: string;
  /**
   * Whether a document without an expiry date is deleted together with the history of the last process instance that refers to
   * it.
   */
  readonly deletesWithHistory?: boolean | undefined;
}

/**
 * The built-in stores. Their IDs stay valid when other stores are added, because document references in variables contain them.
 */
export const BUILT_IN_STORES: DocumentSettings['stores'] = {
  local: { kind: 'built-in' },
  inmemory: { kind: 'built-in' },
};
