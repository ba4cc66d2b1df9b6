/** Documents: files beside the engine, of which variables hold only a reference (spec 20 §12, ADR 140). */
import {
  documentCreationBatchResponse,
  documentLink,
  documentLinkRequest,
  documentReference,
  optional,
  text,
} from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { DocumentEntry } from '../documents/document-entry.js';
import {
  BATCH_FORM,
  DocumentForm,
  formBody,
  metadataOf,
  type ReceivedFile,
  SINGLE_FORM,
} from '../documents/document-form.js';
import { isSameSecret, linkTo } from '../documents/document-links.js';
import { type Quota, quotaOf } from '../documents/document-quota.js';
import { fileOf, referenceOf } from '../documents/document-responses.js';
import type { DocumentStore } from '../documents/document-store.js';
import { storeOf, storeOfUpload } from '../documents/document-stores.js';
import { linkMakerOf } from '../documents/link-maker.js';
import { optionalJsonBody } from '../http/request-body.js';
import { MAX_DOCUMENT_ID_LENGTH, MAX_DOCUMENT_LINK_MS } from '../limits.js';
import { operation } from '../operation.js';
import { checkTaskListFields } from '../permissions.js';
import { invalidArgument, problemOf } from '../problem.js';
import { MultiStatusResponse, NO_CONTENT } from '../response.js';

const storeId = optional(text);
/** The hash is optional in the published API description, but `withHash` requires it. */
const contentHash = optional(text);

const UPLOAD = {
  method: 'POST',
  path: '/documents',
  permission: ['DOCUMENT.CREATE', 'USER_TASK.COMPLETE'],
} as const;

/**
 * The operations on documents. Users who work on tasks may attach files to forms, and open the files whose hash they know (spec
 * 32 §4).
 */
export const DOCUMENT_OPERATIONS = [
  operation({
    ...UPLOAD,
    summary: 'Upload a document',
    writes: true,
    query: { storeId, documentId: optional(text) },
    body: formBody(SINGLE_FORM),
    response: { status: 201, schema: documentReference },
    handle: ({ query, body }, call) => {
      checkTaskListFields(UPLOAD, query, call);
      const { documents } = call.services;
      const store = storeOfUpload(documents, query.storeId);
      const form = new DocumentForm(SINGLE_FORM, store, documents, chosenId(query.documentId));
      return form.receive(body, async ([file]) => {
        const metadata = metadataOf(file);
        checkTaskListFields(UPLOAD, metadata, call);
        const fileName = metadata.fileName === '' ? file.upload.documentId : metadata.fileName;
        const quota = quotaOf(call.access, documents.quotas);
        return referenceOf(
          store,
          await store.create(file.upload, { ...metadata, fileName }, quota, call.access),
        );
      });
    },
  }),
  operation({
    method: 'POST',
    path: '/documents/batch',
    summary: 'Upload several documents; the status is 207 if some of them fail',
    writes: true,
    permission: UPLOAD.permission,
    query: { storeId },
    body: formBody(BATCH_FORM),
    response: { status: 201, schema: documentCreationBatchResponse },
    handle: ({ query, body }, { services: { documents }, access }) => {
      const store = storeOfUpload(documents, query.storeId);
      return new DocumentForm(BATCH_FORM, store, documents).receive(body, (files) =>
        createAll(store, files, quotaOf(access, documents.quotas), access),
      );
    },
  }),
  operation({
    method: 'GET',
    path: '/documents/{documentId}',
    summary: 'Download a document',
    permission: ['DOCUMENT.READ', 'USER_TASK.READ'],
    query: { storeId, contentHash },
    response: { status: 200, schema: text, contentType: 'application/octet-stream' },
    handle: async ({ path, query }, call) => {
      const store = storeOf(call.services.documents, query.storeId);
      return fileOf(store, withHash(await store.get(path.documentId), query.contentHash));
    },
  }),
  operation({
    method: 'DELETE',
    path: '/documents/{documentId}',
    summary: 'Delete a document',
    permission: 'DOCUMENT.DELETE',
    query: { storeId },
    response: NO_CONTENT,
    handle: async ({ path, query }, call) => {
      const store = storeOf(call.services.documents, query.storeId);
      await store.remove(await store.get(path.documentId));
    },
  }),
  operation({
    method: 'POST',
    path: '/documents/{documentId}/links',
    summary: 'Create a link to a document that needs no sign-in',
    writes: false,
    // Creating a link stores nothing. It still needs the permission to create documents, because anybody who has the link can
    // read the document without signing in.
    permission: 'DOCUMENT.CREATE',
    query: { storeId, contentHash },
    body: optionalJsonBody(documentLinkRequest),
    response: { status: 201, schema: documentLink },
    handle: async ({ path, query, body: { timeToLive } }, call) => {
      if (timeToLive <= 0n || timeToLive > MAX_DOCUMENT_LINK_MS) {
        throw invalidArgument(
          `timeToLive must be from 1 to ${MAX_DOCUMENT_LINK_MS} ms, but is ${timeToLive}.`,
        );
      }
      const store = storeOf(call.services.documents, query.storeId);
      const entry = withHash(await store.get(path.documentId), query.contentHash);
      const expiresAtMs = store.clock.now() + Number(timeToLive);
      return {
        url: call.serverUrl + (await linkTo(store, entry, expiresAtMs, await linkMakerOf(call))),
        expiresAt: new Date(expiresAtMs).toISOString(),
      };
    },
  }),
];

/** Returns the ID that the client has chosen, or undefined if it leaves the choice to the server. */
function chosenId(documentId: string | undefined): string | undefined {
  if (documentId === undefined || documentId === '') return undefined;
  if (documentId.length > MAX_DOCUMENT_ID_LENGTH) {
    throw invalidArgument(`A documentId has at most ${MAX_DOCUMENT_ID_LENGTH} characters.`);
  }
  if (documentId === '.' || documentId === '..') {
    throw invalidArgument(`The documentId '${documentId}' is not allowed, because no URL can name it.`);
  }
  return documentId;
}

async function createAll(
  store: DocumentStore,
  files: readonly ReceivedFile[],
  quota: Quota | undefined,
  uploader: Access,
): Promise<object> {
  const createdDocuments: object[] = [];
  const failedDocuments: object[] = [];
  for (const file of files) {
    let fileName = file.part.fileName ?? '';
    try {
      const metadata = metadataOf(file);
      fileName = metadata.fileName;
      if (fileName === '') throw invalidArgument('The file has no name, in its part or in its metadata.');
      createdDocuments.push(referenceOf(store, await store.create(file.upload, metadata, quota, uploader)));
    } catch (error) {
      const { status, title, message: detail } = problemOf(error);
      failedDocuments.push({ fileName, status, title, detail });
    }
  }
  const result = { createdDocuments, failedDocuments };
  return failedDocuments.length === 0 ? result : new MultiStatusResponse(result);
}

/**
 * Returns the document's entry if the caller has given the right content hash, and throws otherwise. Documents have no tenant
 * that could restrict access. Instead, the hash proves that the caller has seen a reference to the document.
 */
function withHash(entry: DocumentEntry, given = ''): DocumentEntry {
  if (isSameSecret(given.toLowerCase(), entry.contentHash)) return entry;
  throw invalidArgument(
    given === ''
      ? `No contentHash provided for document '${entry.documentId}'. It is in the reference of the document.`
      : `The contentHash does not match that of document '${entry.documentId}'.`,
  );
}
