/**
 * Gives connectors access to documents. A document is a stored file, and variables hold only a reference to it (spec 34 §2.5).
 */
import { isUtf8 } from 'node:buffer';
import type { JsonObject, JsonValue } from '@grevy/client';
import { ConnectorError, ConnectorInputError } from '../errors.js';
import { input } from '../input.js';
import { isJsonObject, jsonText, parseJson } from '../json.js';
import { multipartBody } from '../network/multipart.js';
import type { Network } from '../network/network.js';
import type { CredentialMask } from '../secrets/credential-mask.js';
import { INLINE_FIELDS, inlineContentOf } from './inline-document.js';
import type { RestContent, RestGateway } from './rest-gateway.js';
import { TYPE_KEY, UNTRUSTED } from './untrusted-documents.js';

export interface DocumentContent {
  readonly content: Buffer;
  readonly contentType: string;
  readonly fileName: string;
}

export interface NewDocument {
  readonly content: Uint8Array | string;
  readonly contentType?: string | undefined;
  readonly fileName?: string | undefined;
  /** When the document expires, as an ISO 8601 date and time. By default, the store decides. */
  readonly expiresAt?: string | undefined;
  readonly customProperties?: JsonObject | undefined;
  /** The document's id. By default, the store chooses a random one. */
  readonly documentId?: string | undefined;
}

export interface Documents {
  /**
   * Reads the document that a reference names.
   * @throws ConnectorInputError if the value is not a reference to a document
   */
  read(reference: JsonValue): Promise<DocumentContent>;
  /**
   * Stores a document. If its content is text, credentials in it are masked.
   * @returns the reference to the document
   */
  create(document: NewDocument): Promise<JsonObject>;
  /** A URL from which anybody can download the document. */
  link(reference: JsonValue, timeToLiveMs: number): Promise<string>;
}

export interface DocumentScope {
  /** The network over which external documents are fetched. */
  readonly network: Network;
  readonly mask: CredentialMask;
  /** The instance that new documents belong to. */
  readonly owner?: { readonly processDefinitionId: string; readonly processInstanceKey: string };
}

const BINARY = 'application/octet-stream';

const readReference = input.variants(TYPE_KEY, {
  camunda: {
    documentId: input.text,
    storeId: input.optional(input.text),
    contentHash: input.optional(input.text),
    metadata: input.object({ contentType: input.optional(input.text), fileName: input.optional(input.text) }),
  },
  external: { url: input.text, name: input.optional(input.text) },
  inline: INLINE_FIELDS,
});

type Reference = ReturnType<typeof readReference>;

export type StoredReference = Extract<Reference, { documentId: string }>;

export function isDocumentReference(value: JsonValue): value is JsonObject & Record<typeof TYPE_KEY, string> {
  return isJsonObject(value) && typeof value[TYPE_KEY] === 'string';
}

/**
 * The base class for document access. It resolves each kind of reference and masks what is stored. Subclasses talk to the store.
 */
export abstract class StoredDocuments implements Documents {
  constructor(private readonly scope: DocumentScope) {}

  protected abstract load(reference: StoredReference): Promise<RestContent>;
  protected abstract store(metadata: object, content: Buffer, documentId?: string): Promise<JsonObject>;
  protected abstract linkTo(reference: StoredReference, timeToLiveMs: number): Promise<string>;

  async read(value: JsonValue): Promise<DocumentContent> {
    const reference = referenceOf(value);
    if (reference[TYPE_KEY] === 'inline') return inlineContentOf(reference);
    if (reference[TYPE_KEY] === 'external') return this.#download(reference.url, reference.name);
    const { body, contentType } = await this.load(reference);
    return {
      content: body,
      contentType: reference.metadata.contentType ?? contentType ?? BINARY,
      fileName: reference.metadata.fileName ?? reference.documentId,
    };
  }

  async create({
    content,
    contentType = BINARY,
    documentId,
    ...described
  }: NewDocument): Promise<JsonObject> {
    const { mask, owner } = this.scope;
    const bytes = Buffer.from(content);
    const metadata = mask.value(parseJson(jsonText({ contentType, ...described })));
    const masked = isUtf8(bytes) ? Buffer.from(mask.text(bytes.toString())) : bytes;
    return this.store(Object.assign({}, metadata, owner), masked, documentId);
  }

  async link(value: JsonValue, timeToLiveMs: number): Promise<string> {
    const reference = referenceOf(value);
    if (reference[TYPE_KEY] === 'external') return reference.url;
    if (reference[TYPE_KEY] === 'inline')
      throw new ConnectorInputError('An inline document is in no store, so it cannot have a link.');
    return this.linkTo(reference, timeToLiveMs);
  }

  async #download(url: string, name: string | undefined): Promise<DocumentContent> {
    const response = await this.scope.network.request({ url, followRedirects: true });
    const { host, pathname } = new URL(url);
    if (response.status >= 300) {
      throw new ConnectorError(
        `${host} responded with status ${response.status} to the request for a document.`,
        {
          code: String(response.status),
        },
      );
    }
    const fileName = name ?? (pathname.slice(pathname.lastIndexOf('/') + 1) || 'document');
    return { content: response.body, contentType: response.header('content-type') ?? BINARY, fileName };
  }
}

export class GatewayDocuments extends StoredDocuments {
  constructor(
    private readonly rest: Pick<RestGateway, 'send' | 'post'>,
    scope: DocumentScope,
  ) {
    super(scope);
  }

  protected override load(reference: StoredReference): Promise<RestContent> {
    return this.rest.send({ method: 'GET', path: pathOf(reference, '') });
  }

  protected override async store(
    metadata: object,
    content: Buffer,
    documentId?: string,
  ): Promise<JsonObject> {
    const form = multipartBody([
      { name: 'metadata', content: jsonText(metadata), contentType: 'application/json' },
      { name: 'file', fileName: '', content, contentType: BINARY },
    ]);
    const query = documentId === undefined ? '' : `?documentId=${encodeURIComponent(documentId)}`;
    const { body } = await this.rest.send({ method: 'POST', path: `/documents${query}`, ...form });
    return input.context(parseJson(body.toString()), 'document');
  }

  protected override async linkTo(reference: StoredReference, timeToLive: number): Promise<string> {
    return (await this.rest.post<{ url: string }>(pathOf(reference, '/links'), { timeToLive })).url;
  }
}

function referenceOf(value: JsonValue): Reference {
  if (isDocumentReference(value) && value[TYPE_KEY] === UNTRUSTED) {
    throw new ConnectorInputError(
      `The address of a document came from an event, a response or a language model, so it is not used. If you trust that source, build the reference in the model: {"${TYPE_KEY}": "external", url: …}.`,
    );
  }
  if (isDocumentReference(value)) return readReference(value, 'document');
  throw new ConnectorInputError(`Expected a reference to a document: a context with the key '${TYPE_KEY}'.`);
}

function pathOf(reference: StoredReference, below: string): string {
  const { documentId, storeId, contentHash } = reference;
  // The ids `.` and `..` are rejected, because the URL would resolve them and the request would reach another operation.
  if (/^\.\.?$/.test(documentId)) throw new ConnectorInputError(`No document has the id '${documentId}'.`);
  const query = new URLSearchParams({ ...(storeId && { storeId }), ...(contentHash && { contentHash }) });
  return `/documents/${encodeURIComponent(documentId)}${below}?${query.toString()}`;
}
