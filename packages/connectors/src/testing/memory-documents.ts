/** Documents in memory, for tests. */
import type { JsonObject, JsonValue } from '@grevy/client';
import { ConnectorError } from '../errors.js';
import type { DocumentContent, Documents, NewDocument } from '../gateway/documents.js';
import { INLINE_FIELDS, inlineContentOf } from '../gateway/inline-document.js';
import { input } from '../input.js';
import { isJsonObject } from '../json.js';

export class MemoryDocuments implements Documents {
  readonly #documents = new Map<JsonValue | undefined, DocumentContent>();

  create({ content, contentType = 'application/octet-stream', fileName }: NewDocument): Promise<JsonObject> {
    const documentId = `document-${this.#documents.size + 1}`;
    const document = { content: Buffer.from(content), contentType, fileName: fileName ?? documentId };
    this.#documents.set(documentId, document);
    const metadata = { contentType, fileName: document.fileName, size: document.content.length };
    return Promise.resolve({
      'camunda.document.type': 'camunda',
      storeId: 'in-memory',
      documentId,
      metadata,
    });
  }

  read(reference: JsonValue): Promise<DocumentContent> {
    if (isJsonObject(reference) && reference['camunda.document.type'] === 'inline')
      return Promise.resolve(inlineContentOf(input.object(INLINE_FIELDS)(reference, 'document')));
    const document = this.#documents.get(isJsonObject(reference) ? reference.documentId : undefined);
    return document
      ? Promise.resolve(document)
      : Promise.reject(new ConnectorError('The test has no such document.'));
  }

  /** Returns the document as a `data:` URL, which does not expire. */
  async link(reference: JsonValue): Promise<string> {
    const { content, contentType } = await this.read(reference);
    return `data:${contentType};base64,${content.toString('base64')}`;
  }
}
