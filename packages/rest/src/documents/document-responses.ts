/** Converts a stored document to its responses: a document reference or a file. */
import { JsonPart } from '../json-value.js';
import { FileResponse } from '../response.js';
import type { DocumentEntry } from './document-entry.js';
import type { DocumentStore } from './document-store.js';

export function referenceOf(store: DocumentStore, entry: DocumentEntry): object {
  const { documentId, contentHash, size, metadata } = entry;
  return {
    'camunda.document.type': 'camunda',
    storeId: store.id,
    documentId,
    contentHash,
    metadata: { ...metadata, size, customProperties: new JsonPart(metadata.customProperties) },
  };
}

export function fileOf(store: DocumentStore, entry: DocumentEntry): FileResponse {
  const { fileName, contentType } = entry.metadata;
  return new FileResponse({ fileName, contentType, size: entry.size }, store.contentOf(entry));
}
