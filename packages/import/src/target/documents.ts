/** Copies documents through the API `/v2`, with their ids and so with their hashes (spec 37 §5). */
import type { DocumentReference, DocumentSource } from '../bundle/document-references.js';
import { sha256Of } from '../bundle/folder-writer.js';
import { type ServerConnection, ServerError } from './server-connection.js';

/** Camunda and Grevy have the same routes for documents. */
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

/** Why the server does not have the document with this content; undefined if it has. */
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

/** @returns why the server has rejected the document; undefined if it has it now */
export async function uploadDocument(
  server: ServerConnection,
  reference: DocumentReference,
  content: Uint8Array,
): Promise<string | undefined> {
  const { documentId, storeId } = reference;
  // No content contains its own hash.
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
    // An earlier attempt may have stored it.
    return (await differenceOfDocument(server, reference, content)) === undefined ? undefined : error.message;
  }
}

/** Why the server cannot keep documents under this store id; undefined if it can. */
export async function problemOfStore(server: ServerConnection, storeId: string): Promise<string | undefined> {
  try {
    await server.send({ method: 'GET', path: `/documents/none${queryOf({ storeId })}` });
  } catch (error) {
    if (!isAboutTheDocument(error)) throw error;
    if (error.message.startsWith('Document store')) return error.message;
  }
  return undefined;
}

/** A key that the variable has as a JSON number may have lost digits, so only one as text is passed on. */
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
