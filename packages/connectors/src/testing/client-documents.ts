/** Gives connectors access to the documents of a test engine through the engine's client, which needs no REST address. */
import type { GrevyClient, JsonObject } from '@grevy/client';
import { type DocumentScope, StoredDocuments, type StoredReference } from '../gateway/documents.js';

export class ClientDocuments extends StoredDocuments {
  constructor(
    private readonly client: GrevyClient['documents'],
    scope: DocumentScope,
  ) {
    super(scope);
  }

  protected override async load(reference: StoredReference) {
    return { body: Buffer.from(await this.client.download(reference)), contentType: undefined };
  }

  protected override store(metadata: object, content: Buffer, documentId?: string): Promise<JsonObject> {
    return this.client.upload({ ...metadata, content, ...(documentId !== undefined && { documentId }) });
  }

  protected override async linkTo(reference: StoredReference, timeToLiveMs: number): Promise<string> {
    return (await this.client.createLink(reference, { timeToLiveMs })).url;
  }
}
