/** The document store of a test engine. It is in memory, and documents expire by the engine's clock. */
import { createHash } from 'node:crypto';
import { documentLinkRequest, documentMetadata } from '@grevy/api';
import { EXACT_JSON } from '@grevy/client';
import { GrpcError, readBody, StatusCode, type DocumentCalls } from '@grevy/gateway';
import { REPEATABLE_ID_PREFIX, type DocumentCall } from '@grevy/protocol';

interface StoredDocument {
  readonly content: Uint8Array;
  readonly contentHash: string;
  readonly contentType: string;
  readonly expiresAtMs: number;
  /** The document's reference, encoded as JSON. */
  readonly reference: Uint8Array;
}

/**
 * Returns an in-memory document store. All store IDs refer to it, so an application that uses S3 needs no other settings in its
 * tests.
 */
export function testDocuments(now: () => number): DocumentCalls {
  const documents = new Map<string, StoredDocument>();
  let uploads = 0;

  const find = (documentId: string): StoredDocument | undefined => {
    const document = documents.get(documentId);
    return document !== undefined && document.expiresAtMs > now() ? document : undefined;
  };
  const get = (documentId: string): StoredDocument => {
    const document = find(documentId);
    if (document !== undefined) return document;
    throw new GrpcError(StatusCode.NOT_FOUND, `Document with id '${documentId}' not found`);
  };
  const withHash = ({ documentId, contentHash }: DocumentCall): StoredDocument => {
    const document = get(documentId);
    if (contentHash?.toLowerCase() === document.contentHash) return document;
    throw new GrpcError(
      StatusCode.INVALID_ARGUMENT,
      `The contentHash does not match that of document '${documentId}'.`,
    );
  };

  return {
    UploadDocument: ({ content, storeId = 'local', ...call }) => {
      const given = readBody(documentMetadata, call.metadata);
      const documentId = call.documentId || `test-document-${++uploads}`;
      const contentHash = createHash('sha256').update(content).digest('hex');
      const existing = find(documentId);
      if (existing?.contentHash === contentHash && documentId.startsWith(REPEATABLE_ID_PREFIX))
        return existing.reference;
      if (existing !== undefined)
        throw new GrpcError(StatusCode.ALREADY_EXISTS, `Document with id '${documentId}' already exists`);
      const metadata = {
        contentType: given.contentType || 'application/octet-stream',
        fileName: given.fileName || documentId,
        expiresAt: given.expiresAt ?? null,
        size: content.length,
        processDefinitionId: given.processDefinitionId ?? null,
        processInstanceKey: given.processInstanceKey ?? null,
        customProperties: EXACT_JSON.parse(given.customProperties ?? '{}'),
      };
      const reference = Buffer.from(
        EXACT_JSON.stringify({
          'camunda.document.type': 'camunda',
          storeId,
          documentId,
          contentHash,
          metadata,
        }),
      );
      const expiresAtMs = metadata.expiresAt === null ? Infinity : Date.parse(metadata.expiresAt);
      documents.set(documentId, {
        content,
        contentHash,
        contentType: metadata.contentType,
        expiresAtMs,
        reference,
      });
      return reference;
    },
    DownloadDocument: (call) => withHash(call).content,
    // The link is a `data:` URL, which `fetch` can read although the engine has no port.
    CreateDocumentLink: (call) => {
      const { timeToLive } = readBody(documentLinkRequest, JSON.stringify({ timeToLive: call.timeToLive }));
      if (timeToLive <= 0n)
        throw new GrpcError(
          StatusCode.INVALID_ARGUMENT,
          `timeToLive must be at least 1 ms, but is ${timeToLive}.`,
        );
      const { content, contentType } = withHash(call);
      return {
        url: `data:${contentType};base64,${Buffer.from(content).toString('base64')}`,
        expiresAt: new Date(now() + Number(timeToLive)).toISOString(),
      };
    },
    DeleteDocument: ({ documentId }) => {
      get(documentId);
      documents.delete(documentId);
      return {};
    },
  };
}
