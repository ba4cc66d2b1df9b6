/** Lists and deletes documents, such as those whose process instance has been removed from the history (ADR 140). */
import { type DocumentPage, documentPage, documentSelection } from '@grevy/api';
import { authorize } from '@grevy/gateway';
import { changeOfRoute } from '../../audit/route-changes.js';
import { partsOfName } from '../../documents/document-entry.js';
import { selectDocuments, type SelectedDocuments } from '../../documents/select-documents.js';
import { jsonBody, optionalJsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { invalidArgument } from '../../problem.js';
import { ok } from '../../response.js';

/**
 * The additional permission that is needed to list all documents. The permission to delete documents is not enough, because
 * connectors have it and should reach only the documents whose IDs they already know.
 */
const KNOWS_ALL_DOCUMENTS = 'AUDIT_LOG.READ';

const DELETION = { method: 'POST', path: '/grevy/documents/deletion' } as const;

export const DOCUMENT_ADMINISTRATION_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/grevy/documents/search',
    summary: 'List documents by uploader, age and whether anything refers to them',
    writes: false,
    permission: 'DOCUMENT.DELETE',
    leastRole: 'admin',
    body: optionalJsonBody(documentSelection),
    response: ok(documentPage),
    handle: async ({ body }, call) => {
      authorize(call.access, KNOWS_ALL_DOCUMENTS);
      return pageOf(await selectDocuments(body, call));
    },
  }),
  operation({
    ...DELETION,
    summary: 'Delete the page of documents that a search with the same request lists',
    writes: true,
    permission: 'DOCUMENT.DELETE',
    leastRole: 'admin',
    body: jsonBody(documentSelection),
    response: ok(documentPage),
    handle: async ({ body }, call) => {
      authorize(call.access, KNOWS_ALL_DOCUMENTS);
      if (Object.values(body.filter ?? {}).every((condition) => condition === undefined))
        throw invalidArgument('A deletion of documents needs a filter with a condition.');
      const selected = await selectDocuments(body, call);
      for (const { store, entry } of selected.documents) {
        await store.remove(entry);
        const change = changeOfRoute(DELETION, { path: { documentId: entry.documentId } });
        await call.services.gateway.audit.changed(change, call);
      }
      return pageOf(selected);
    },
  }),
];

function pageOf({ documents, endCursor }: SelectedDocuments): DocumentPage {
  const items = documents.map(({ store, entry, isReferenced }) => ({
    documentId: entry.documentId,
    storeId: store.id,
    fileName: entry.metadata.fileName,
    size: entry.size,
    uploadedBy: entry.uploadedBy ?? null,
    uploadedAt: new Date(partsOfName(entry.uploadName).timeMs).toISOString(),
    expiresAt: entry.metadata.expiresAt,
    processInstanceKey: entry.metadata.processInstanceKey,
    isReferenced,
  }));
  return { items, page: { endCursor } };
}
