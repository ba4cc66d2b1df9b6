/** Copies documents between servers through the `/v2` REST API. Each document keeps its id and its content hash (spec 37 §5). */
import { errorReasonOf } from '@grevy/protocol/error-reason';
import type { DocumentReference, DocumentSource } from '../bundle/document-references.js';
import { sha256Of } from '../bundle/folder-writer.js';
import { type ServerConnection, ServerError } from './server-connection.js';

/** Returns a function that downloads documents from a server. Camunda and Grevy have the same routes for documents. */
export function documentSourceOf(server: ServerConnection): DocumentSource {
  return async (reference) => {
    const { documentId, storeId, contentHash } = reference;
    const path = `/documents/${encodeURIComponent(documentId)}${queryOf({ storeId, contentHash })}`;
    try {
      return { content: await server.send({ method: 'GET', path }) };
    } catch (error) {
      if (isAboutTheDocument(error)) return { missingBecause: error.message };
      throw error;
    }
  };
}

/** Describes how the server's copy of a document differs from `content`. Returns undefined if the server has the same content. */
export async function differenceOfDocument(
  server: ServerConnection,
  reference: DocumentReference,
  content: Uint8Array,
): Promise<string | undefined> {
  const contentHash = sha256Of(content);
  const found = await documentSourceOf(server)({ ...reference, contentHash });
  if ('missingBecause' in found) return found.missingBecause;
  return sha256Of(found.content) === contentHash ? undefined : 'It has other content';
}

/** Uploads a document. Returns the reason if the server rejects it, or undefined if the server has it afterwards. */
export async function uploadDocument(
  server: ServerConnection,
  reference: DocumentReference,
  content: Uint8Array,
): Promise<string | undefined> {
  const { documentId, storeId } = reference;
  // The hash is a safe multipart boundary, because no content contains its own hash.
  const boundary = sha256Of(content);
  const part = (name: string, rest: string) =>
    `--${boundary}\r\nContent-Disposition: form-data; name="${name}"${rest}\r\n\r\n`;
  const body = Buffer.concat([
    Buffer.from(`${part('metadata', '\r\nContent-Type: application/json')}${metadataOf(reference)}\r\n`),
    Buffer.from(part('file', '; filename=""')),
    content,
    Buffer.from(`\r\n--${boundary}--\r\n`),
  ]);
  const contentType = `multipart/form-data; boundary=${boundary}`;
  try {
    await server.send({
      method: 'POST',
      path: `/documents${queryOf({ storeId, documentId })}`,
      body,
      contentType,
    });
    return undefined;
  } catch (error) {
    if (!isAboutTheDocument(error)) throw error;
    // The rejection is ignored if an earlier attempt has already stored the same document.
    return (await differenceOfDocument(server, reference, content)) === undefined ? undefined : error.message;
  }
}

/** Returns the reason why the server cannot store documents under this store id, or undefined if it can. */
export async function problemOfStore(server: ServerConnection, storeId: string): Promise<string | undefined> {
  try {
    await server.send({ method: 'GET', path: `/documents/none${queryOf({ storeId })}` });
  } catch (error) {
    if (!isAboutTheDocument(error)) throw error;
    if (errorReasonOf(error.message)?.kind === 'UNKNOWN_DOCUMENT_STORE') return error.message;
  }
  return undefined;
}

/**
 * Builds the upload's metadata. A process instance key is passed on only if it is a string, because a JSON number may have lost
 * digits.
 */
function metadataOf({ metadata }: DocumentReference): string {
  const { contentType, fileName, expiresAt, processDefinitionId, processInstanceKey, customProperties } =
    metadata;
  return JSON.stringify({
    contentType,
    fileName,
    expiresAt,
    processDefinitionId,
    processInstanceKey: typeof processInstanceKey === 'string' ? processInstanceKey : undefined,
    customProperties,
  });
}

function isAboutTheDocument(error: unknown): error is ServerError {
  return (
    error instanceof ServerError && error.title !== undefined && [400, 404, 409, 413].includes(error.status)
  );
}

function queryOf(parameters: Readonly<Record<string, string>>): string {
  const given = Object.entries(parameters).filter(([, value]) => value !== '');
  return given.length === 0
    ? ''
    : `?${given.map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&')}`;
}
