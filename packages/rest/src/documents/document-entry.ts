/**
 * How a document is laid out in an object storage:
 *
 *     chunks/<key>-<time>-<random>-<number>    the content; the time is when its upload began
 *     expiries/<key>-<time>                    tells the sweep when to look at the entry
 *       …-<owner>-<bytes>-<upload time>       is appended if the document counts against a quota; its time may be `f`, for never
 *     expiries/<key>-c<instance>c<time>        says that the document was uploaded for a process instance; 1.0.0 ignores it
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
  /** A JSON object as text, so that its numbers stay exact. */
  readonly customProperties: string;
}

export interface DocumentEntry {
  readonly documentId: string;
  /** SHA-256 in lower-case hex. */
  readonly contentHash: string;
  readonly size: number;
  /** What the names of its chunks begin with. */
  readonly uploadName: string;
  readonly chunkCount: number;
  /** Signs the links to this document. It never leaves the storage. */
  readonly linkSecret: string;
  readonly metadata: DocumentMetadata;
  /** Whose quota the document counts against, as a hash, and with how many bytes. */
  readonly charge?: { readonly owner: string; readonly bytes: number } | undefined;
  /** The tenants of the uploader, whose cases alone can take the document with them. Undefined for all tenants. */
  readonly tenantIds?: readonly string[] | undefined;
  /** A username or a client ID. Entries that were written before 1.2 have none. */
  readonly uploadedBy?: string | undefined;
  /** Of the other fields. Entries that were written before 1.1 have none. */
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

/** Undefined for a document that never expires and counts against no quota. */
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

/** All objects of the document in the folder `expiries`. */
export function markerNames(entry: DocumentEntry): readonly string[] {
  const { key, timeMs } = partsOfName(entry.uploadName);
  const instance = instanceOf(entry) ?? 0;
  const names = [expiryName(entry), instance > 0 ? `${key}-c${instance}c${timeMs}` : undefined];
  return names.filter((name) => name !== undefined);
}

/** Reads a name in `expiries`; undefined unless it names a process instance. */
export function instanceOfName(name: string): { instance: number; uploadedMs: number } | undefined {
  const [, instance, uploadedMs] = /^\w+-c(\d+)c(\d+)$/.exec(name) ?? [];
  return instance === undefined ? undefined : { instance: Number(instance), uploadedMs: Number(uploadedMs) };
}

/** Reads the name of an expiry; undefined if its document counts against no quota. */
export function chargeOfName(name: string): { owner: string; bytes: number; uploadedMs: number } | undefined {
  const [, , owner, bytes, uploadedMs] = name.split('-');
  return owner === undefined ? undefined : { owner, bytes: Number(bytes), uploadedMs: Number(uploadedMs) };
}

/** Reads the name of a chunk or of an expiry. */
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

/** @throws {DamagedDocumentError} */
export async function readEntry(storage: ObjectStorage, key: string): Promise<DocumentEntry | undefined> {
  const bytes = await storage.read('entries', key);
  if (bytes === undefined) return undefined;
  try {
    // Only `encodeEntry` writes into this folder.
    const entry = JSON.parse(new TextDecoder().decode(bytes)) as DocumentEntry;
    const { checksum, ...fields } = entry;
    if (checksum === undefined || checksum === withChecksum(fields).checksum) return entry;
  } catch {
    // Invalid JSON is damage too.
  }
  throw new DamagedDocumentError(`The stored entry ${key} of a document is damaged.`);
}
