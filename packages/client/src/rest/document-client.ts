/**
 * Implements `client.documents`. A document is a file that is stored outside the engine; a variable holds only a reference to it.
 */
import type { DocumentCall } from '@grevy/protocol';
import type { Int64Input } from '@grevy/protocol/gateway-messages/client';
import type { CallOptions } from '../gateway-channel.js';
import { parsedObject, type JsonMapper, type JsonObject } from '../json-mapper.js';
import type { ProcessId } from '../typed/names.js';
import { instanceKeyText } from './process-instance-requests.js';
import type { RestCaller } from './rest-calls.js';

export interface UploadDocumentRequest {
  /** The content of the file. A string is stored as UTF-8. */
  readonly content: Uint8Array | string;
  /** The file name, which defaults to the document's ID. */
  readonly fileName?: string;
  /** The file's media type, `application/octet-stream` by default. */
  readonly contentType?: string;
  /** When the document expires, as a date or an ISO 8601 string. */
  readonly expiresAt?: Date | string;
  readonly processDefinitionId?: ProcessId;
  /** The key of a process instance. When that instance is erased, the document is erased too. */
  readonly processInstanceKey?: Int64Input;
  readonly customProperties?: object;
  /** The document's ID. By default it is random. */
  readonly documentId?: string;
  readonly storeId?: string;
}

/**
 * The value that a variable holds in place of the file. It is a type alias because an interface is not assignable to `JsonValue`.
 */
export type DocumentReference = {
  readonly 'camunda.document.type': 'camunda';
  readonly storeId: string;
  readonly documentId: string;
  readonly contentHash: string;
  readonly metadata: {
    readonly fileName: string;
    readonly contentType: string;
    readonly size: number;
    readonly expiresAt: string | null;
    readonly processDefinitionId: string | null;
    readonly processInstanceKey: string | null;
    readonly customProperties: JsonObject;
  };
};

export interface DocumentLink {
  readonly url: string;
  readonly expiresAt: string;
}

/**
 * Stores and retrieves documents. The methods accept any value as a `reference`, and reject with a `TypeError` if it is not a
 * `DocumentReference`.
 */
export class DocumentClient {
  /** @internal */
  constructor(
    private readonly rest: RestCaller,
    private readonly mapper: JsonMapper,
  ) {}

  async upload(
    { content, documentId, storeId, processInstanceKey: key, ...described }: UploadDocumentRequest,
    options?: CallOptions,
  ): Promise<DocumentReference> {
    if (typeof content !== 'string' && !ArrayBuffer.isView(content))
      throw new TypeError('Expected the content of the document to be a string or bytes (Uint8Array)');
    const metadata = this.mapper.stringify({
      ...described,
      ...(key !== undefined && { processInstanceKey: instanceKeyText(key) }),
    });
    const bytes = typeof content === 'string' ? Buffer.from(content) : Buffer.copyBytesFrom(content);
    const response = await this.rest.call(
      'UploadDocument',
      { content: bytes, metadata, documentId, storeId },
      options,
    );
    return parsedObject(new TextDecoder().decode(response as Uint8Array), this.mapper) as DocumentReference;
  }

  /** The content of a document. Its name and type are in the `metadata` of the reference. */
  async download(reference: unknown, options?: CallOptions): Promise<Uint8Array> {
    return (await this.rest.call('DownloadDocument', callOf(reference), options)) as Uint8Array;
  }

  /** A URL from which anybody can download the document, by default for an hour. */
  async createLink(
    reference: unknown,
    { timeToLiveMs: timeToLive, ...options }: CallOptions & { readonly timeToLiveMs?: number } = {},
  ): Promise<DocumentLink> {
    return (await this.rest.call(
      'CreateDocumentLink',
      { ...callOf(reference), timeToLive },
      options,
    )) as DocumentLink;
  }

  async delete(reference: unknown, options?: CallOptions): Promise<void> {
    await this.rest.call('DeleteDocument', callOf(reference), options);
  }
}

function callOf(reference: unknown): DocumentCall {
  if (Array.isArray(reference))
    throw new TypeError('Expected the reference of one document, but was a list. Pass one of its items.');
  const text = (name: keyof DocumentCall): string | undefined => {
    const value: unknown = Reflect.get(Object(reference), name);
    return typeof value === 'string' ? value : undefined;
  };
  const documentId = text('documentId') ?? '';
  // `.` and `..` would be resolved as path segments, which would send the request to another endpoint.
  if (['', '.', '..'].includes(documentId))
    throw new TypeError('Expected the reference of a stored document, which is an object with a documentId');
  return { documentId, storeId: text('storeId'), contentHash: text('contentHash') };
}
