/**
 * How a document is laid out in an object storage:
 *
 *     chunks/<key>-<time>-<random>-<number>    the content; the time is when its upload began
 *     expiries/<key>-<time>                    tells the sweep when to look at the entry
 *       …-<owner>-<bytes>-<upload time>       is appended if the document counts against a quota; its time may be `f`, for never
 *     expiries/<key>-c<instance>c<time>        says that the document was uploaded for a process instance
 *     entries/<key>                            JSON: metadata, hash, and which chunks are the content
 *
 * The key is a hash of the document's id. A document exists exactly as long as its entry, which is written last and
 * removed first.
 */
import { createHash, randomBytes } from 'node:crypto';
import { type Key, keyFromText } from '@grevy/protocol';
import { digestOf } from '@grevy/read-model';
import type { ObjectStorage } from './object-storage.js';

export interface DocumentMetadata {
  readonly contentType: string;
  readonly fileName: string;
  readonly expiresAt: string | null;
  readonly processDefinitionId: string | null;
  readonly processInstanceKey: string | null;
  /** The custom properties as the text of a JSON object, so that its numbers stay exact. */
  readonly customProperties: string;
}

export interface DocumentEntry {
  readonly documentId: string;
  /** The SHA-256 hash of the content, in lower-case hex. */
  readonly contentHash: string;
  readonly size: number;
  /** The prefix of the names of the document's chunks. */
  readonly uploadName: string;
  readonly chunkCount: number;
  /** The secret that signs the links to this document. It is never sent to a client. */
  readonly linkSecret: string;
  readonly metadata: DocumentMetadata;
  /** The hash of the owner whose quota the document counts against, and the number of bytes charged. */
  readonly charge?: { readonly owner: string; readonly bytes: number } | undefined;
  /**
   * The uploader's tenants, or undefined for all tenants. Removing a process instance can delete the document only if the
   * instance belongs to one of these tenants.
   */
  readonly tenantIds?: readonly string[] | undefined;
  /** The username or client ID of the uploader. A stored entry may lack it. */
  readonly uploadedBy?: string | undefined;
  /** The checksum of the other fields. A stored entry may lack it. */
  readonly checksum?: string;
}

export class DamagedDocumentError extends Error {
  override readonly name = 'DamagedDocumentError';
}

export function keyOf(documentId: string): string {
  return digestOf(documentId);
}

export function newUploadName(documentId: string, nowMs: number): string {
  return `${keyOf(documentId)}-${nowMs}-${randomBytes(8).toString('hex')}`;
}

export function chunkName(uploadName: string, index: number): string {
  return `${uploadName}-${index}`;
}

export function chunkNames(upload: Pick<DocumentEntry, 'uploadName' | 'chunkCount'>): readonly string[] {
  return Array.from({ length: upload.chunkCount }, (_, index) => chunkName(upload.uploadName, index));
}

/** Returns the name of the document's expiry marker, or undefined if the document never expires and counts against no quota. */
export function expiryName({
  documentId,
  uploadName,
  charge,
  metadata: { expiresAt },
}: DocumentEntry): string | undefined {
  const name = `${keyOf(documentId)}-${expiresAt === null ? 'f' : Math.max(0, Date.parse(expiresAt))}`;
  if (charge !== undefined)
    return `${name}-${charge.owner}-${charge.bytes}-${partsOfName(uploadName).timeMs}`;
  return expiresAt === null ? undefined : name;
}

/** The process instance that the document was uploaded for. */
export function instanceOf({ metadata }: DocumentEntry): Key | undefined {
  return keyFromText(metadata.processInstanceKey ?? '');
}

/**
 * Returns the names of the document's marker objects in the folder `expiries`. One marker records its expiry or quota, and
 * another its process instance.
 */
export function markerNames(entry: DocumentEntry): readonly string[] {
  const { key, timeMs } = partsOfName(entry.uploadName);
  const instance = instanceOf(entry) ?? 0;
  const names = [expiryName(entry), instance > 0 ? `${key}-c${instance}c${timeMs}` : undefined];
  return names.filter((name) => name !== undefined);
}

/** Parses a name in the folder `expiries`, and returns undefined unless it names a process instance. */
export function instanceOfName(name: string): { instance: number; uploadedMs: number } | undefined {
  const [, instance, uploadedMs] = /^\w+-c(\d+)c(\d+)$/.exec(name) ?? [];
  return instance === undefined ? undefined : { instance: Number(instance), uploadedMs: Number(uploadedMs) };
}

/** Parses the quota charge from the name of an expiry marker, or returns undefined if the document counts against no quota. */
export function chargeOfName(name: string): { owner: string; bytes: number; uploadedMs: number } | undefined {
  const [, , owner, bytes, uploadedMs] = name.split('-');
  return owner === undefined ? undefined : { owner, bytes: Number(bytes), uploadedMs: Number(uploadedMs) };
}

/** Splits the name of a chunk or an expiry marker into the document's key, the time and the upload's name. */
export function partsOfName(name: string): { key: string; timeMs: number; uploadName: string } {
  const [key = '', time] = name.split('-');
  return { key, timeMs: Number(time), uploadName: name.slice(0, name.lastIndexOf('-')) };
}

export function isExpired({ metadata: { expiresAt } }: DocumentEntry, nowMs: number): boolean {
  return expiresAt !== null && Date.parse(expiresAt) <= nowMs;
}

export function encodeEntry(entry: DocumentEntry): Uint8Array {
  return Buffer.from(JSON.stringify(entry));
}

export function withChecksum(entry: DocumentEntry): DocumentEntry {
  return { ...entry, checksum: createHash('sha256').update(encodeEntry(entry)).digest('hex') };
}

/**
 * Reads the entry of a document, or returns undefined if there is none.
 * @throws {DamagedDocumentError} if the entry is damaged
 */
export async function readEntry(storage: ObjectStorage, key: string): Promise<DocumentEntry | undefined> {
  const bytes = await storage.read('entries', key);
  if (bytes === undefined) return undefined;
  try {
    // The cast is safe, because only `encodeEntry` writes into this folder.
    const entry = JSON.parse(new TextDecoder().decode(bytes)) as DocumentEntry;
    const { checksum, ...fields } = entry;
    if (checksum === undefined || checksum === withChecksum(fields).checksum) return entry;
  } catch {
    // Invalid JSON is reported as damage too, by the error below.
  }
  throw new DamagedDocumentError(`The stored entry ${key} of a document is damaged.`);
}
