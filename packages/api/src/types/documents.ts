/** Documents: files that are stored beside the engine, and the references that variables hold (spec 20 §12). */
import { listOf, namedObject } from '../schema/composites.js';
import { choice, date, document, int64, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

export const documentMetadata = namedObject('DocumentMetadata', {
  contentType: optional(text),
  fileName: optional(text),
  expiresAt: optional(date),
  size: optional(int64),
  processDefinitionId: optional(text),
  processInstanceKey: optional(key),
  customProperties: optional(document),
});

export const documentReference = namedObject('DocumentReference', {
  'camunda.document.type': choice('camunda'),
  storeId: text,
  documentId: text,
  contentHash: text,
  metadata: namedObject('DocumentMetadataResponse', {
    contentType: text,
    fileName: text,
    expiresAt: nullable(date),
    size: int64,
    processDefinitionId: nullable(text),
    processInstanceKey: nullable(key),
    customProperties: document,
  }),
});

export const documentCreationBatchResponse = namedObject('DocumentCreationBatchResponse', {
  createdDocuments: listOf(documentReference),
  failedDocuments: listOf(
    namedObject('DocumentCreationFailureDetail', {
      fileName: text,
      status: integer,
      title: text,
      detail: text,
    }),
  ),
});

export const documentLinkRequest = namedObject('DocumentLinkRequest', {
  timeToLive: optional(int64, 3_600_000n),
});

export const documentLink = namedObject('DocumentLink', { url: text, expiresAt: date });
