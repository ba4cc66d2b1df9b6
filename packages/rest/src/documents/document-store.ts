/** Manages the documents of one document store, on top of any object storage. `document-entry.ts` describes the stored layout. */
import { createHash, randomBytes, randomUUID } from 'node:crypto';
import { type Access, REPEATABLE_ID_PREFIX, type Runtime } from '@grevy/protocol';
import { notFound, Problem } from '../problem.js';
import {
  chunkNames,
  DamagedDocumentError,
  type DocumentEntry,
  type DocumentMetadata,
  encodeEntry,
  expiryName,
  isExpired,
  keyOf,
  markerNames,
  readEntry,
  withChecksum,
} from './document-entry.js';
import { chargeOf, type Quota, QuotaUsage } from './document-quota.js';
import { DocumentUpload } from './document-upload.js';
import type { ObjectStorage } from './object-storage.js';

export class DocumentStore {
  readonly #usage: QuotaUsage;

  /**
   * Creates a document store on top of an object storage.
   * @param defaultLifetimeMs the lifetime of documents without an expiry date; if it is undefined, they never expire
   * @param newDocumentId generates the ID of a document whose upload has none
   */
  constructor(
    readonly id: string,
    readonly storage: ObjectStorage,
    readonly clock: Pick<Runtime, 'now'>,
    private readonly defaultLifetimeMs?: number,
    private readonly newDocumentId: () => string = randomUUID,
  ) {
    this.#usage = new QuotaUsage(storage);
  }

  beginUpload(documentId = this.newDocumentId()): DocumentUpload {
    return new DocumentUpload(this.storage, documentId);
  }

  /**
   * Creates a document from an upload that has been flushed.
   * @throws Problem (409) if the ID is taken, or (413) if the quota is exceeded
   */
  async create(
    upload: DocumentUpload,
    metadata: DocumentMetadata,
    quota?: Quota,
    { tenants, sender }: Partial<Access> = {},
  ): Promise<DocumentEntry> {
    const { documentId } = upload;
    const existing = await this.#find(documentId);
    if (existing !== undefined) return repeatedBy(upload, existing);
    const entry = withChecksum({
      ...upload.content,
      linkSecret: randomBytes(32).toString('hex'),
      metadata: { ...metadata, expiresAt: metadata.expiresAt ?? this.#defaultExpiry() },
      charge: quota && chargeOf(quota, upload.size, metadata),
      tenantIds: tenants?.kind === 'listed' ? tenants.tenantIds : undefined,
      uploadedBy: sender?.name,
    });
    const expiry = expiryName(entry);
    for (const name of markerNames(entry))
      await this.storage.create('expiries', name, Buffer.from(documentId));
    if (expiry !== undefined && quota !== undefined) await this.#usage.admit(quota, expiry);
    // From this point, a failure must not delete the uploaded chunks. The write of the document's entry may succeed even if it
    // reports an error, and the entry would then refer to missing chunks.
    upload.setKept(true);
    const key = keyOf(documentId);
    if (await this.storage.create('entries', key, encodeEntry(entry))) return entry;
    // An entry with this ID exists. It may be this upload's own, if the storage has retried a write that had in fact succeeded.
    const winner = await readEntry(this.storage, key);
    if (winner?.uploadName === entry.uploadName) return entry;
    upload.setKept(false);
    return repeatedBy(upload, winner);
  }

  /**
   * Returns the entry of a document.
   * @throws Problem (404) if there is no such document, or it has expired
   */
  async get(documentId: string): Promise<DocumentEntry> {
    const entry = await this.#find(documentId);
    if (entry === undefined) throw documentNotFound(documentId);
    return entry;
  }

  /**
   * Yields the content. The last chunk is withheld unless the hash matches, so nobody receives a damaged document as a complete
   * one.
   */
  async *contentOf(entry: DocumentEntry): AsyncGenerator<Uint8Array> {
    const hash = createHash('sha256');
    for (const [index, name] of chunkNames(entry).entries()) {
      const chunk = await this.storage.read('chunks', name);
      if (chunk === undefined) throw await this.#missingContent(entry);
      hash.update(chunk);
      if (index === entry.chunkCount - 1 && hash.digest('hex') !== entry.contentHash) throw damaged(entry);
      yield chunk;
    }
  }

  async remove(entry: DocumentEntry): Promise<void> {
    await this.storage.remove('entries', keyOf(entry.documentId), encodeEntry(entry));
    for (const name of chunkNames(entry)) await this.storage.remove('chunks', name);
    for (const name of markerNames(entry)) await this.storage.remove('expiries', name);
  }

  async #find(documentId: string): Promise<DocumentEntry | undefined> {
    const entry = await readEntry(this.storage, keyOf(documentId));
    if (entry === undefined || !isExpired(entry, this.clock.now())) return entry;
    await this.remove(entry);
    return undefined;
  }

  async #missingContent(entry: DocumentEntry): Promise<Error> {
    const current = await this.#find(entry.documentId);
    return current?.uploadName === entry.uploadName ? damaged(entry) : documentNotFound(entry.documentId);
  }

  #defaultExpiry(): string | null {
    const { defaultLifetimeMs, clock } = this;
    return defaultLifetimeMs === undefined ? null : new Date(clock.now() + defaultLifetimeMs).toISOString();
  }
}

export function documentNotFound(documentId: string): Problem {
  return notFound(`Document with id '${documentId}' not found`);
}

/**
 * Handles an upload whose document ID is taken. Returns the existing entry if the upload is only a retry, which requires an ID
 * with `REPEATABLE_ID_PREFIX` and the same content.
 * @throws Problem (409) otherwise
 */
function repeatedBy(
  { documentId, content }: DocumentUpload,
  existing: DocumentEntry | undefined,
): DocumentEntry {
  if (documentId.startsWith(REPEATABLE_ID_PREFIX) && existing?.contentHash === content.contentHash)
    return existing;
  throw new Problem(409, 'ALREADY_EXISTS', `Document with id '${documentId}' already exists`);
}

function damaged({ documentId }: DocumentEntry): Error {
  return new DamagedDocumentError(`The stored content of document '${documentId}' is damaged.`);
}
