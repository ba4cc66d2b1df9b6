/** The requests and responses with which an administrator lists and deletes documents. */
import { withCompleteValues } from '../schema/complete-values.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, flag, int64, key, text } from '../schema/scalars.js';
import { nullable, optional, type Read } from '../schema/schema.js';
import { pageLimit } from '../schema/search-request.js';

const filter = object(
  {
    documentIds: optional(listOf(text)),
    uploadedBy: optional(text),
    uploadedBefore: optional(date),
    isReferenced: optional(flag),
  },
  'refused',
);
const page = object({ limit: pageLimit, after: optional(text) }, 'refused');

/** The request that selects documents. Searches and deletions both take it, so a search previews a deletion. */
export const documentSelection = withCompleteValues(
  object({ filter: optional(filter), page: optional(page) }, 'refused'),
  'filter',
);
export type DocumentSelection = Read<typeof documentSelection>;

/** A document in a list. Its content hash is left out, because the hash would allow downloading the document. */
const listedDocument = object({
  documentId: text,
  storeId: text,
  fileName: text,
  size: int64,
  /** A username or a client ID. Null if the uploader was anonymous or is not known. */
  uploadedBy: nullable(text),
  uploadedAt: date,
  expiresAt: nullable(date),
  processInstanceKey: nullable(key),
  isReferenced: flag,
});
export type ListedDocument = Result<typeof listedDocument>;

export const documentPage = object({
  items: listOf(listedDocument),
  /** The cursor is null on the last page. Any other page may be short or empty. */
  page: object({ endCursor: nullable(text) }),
});
export type DocumentPage = Result<typeof documentPage>;
