/** Writes the content of one document to the storage chunk by chunk while it arrives. */
import { createHash } from 'node:crypto';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { ByteAccumulator } from '@grevy/runtime/memory';
import { DOCUMENT_CHUNK_BYTES } from '../limits.js';
import { chunkName, chunkNames, type DocumentEntry, newUploadName } from './document-entry.js';
import type { ObjectStorage } from './object-storage.js';

export class DocumentUpload {
  readonly #uploadName: string;
  readonly #hash = createHash('sha256');
  readonly #pending = new ByteAccumulator();
  #size = 0;
  #chunkCount = 0;
  #isKept = false;

  constructor(
    private readonly storage: ObjectStorage,
    readonly documentId: string,
  ) {
    // The system clock is used, because moving the adjustable clock must not make a running upload look abandoned.
    this.#uploadName = newUploadName(documentId, SYSTEM_RUNTIME.now());
  }

  get size(): number {
    return this.#size;
  }

  get content(): Omit<DocumentEntry, 'linkSecret' | 'metadata'> {
    return {
      documentId: this.documentId,
      contentHash: this.#hash.copy().digest('hex'),
      size: this.#size,
      uploadName: this.#uploadName,
      chunkCount: this.#chunkCount,
    };
  }

  async write(bytes: Buffer): Promise<void> {
    this.#hash.update(bytes);
    this.#size += bytes.length;
    for (let rest = bytes; rest.length > 0;) {
      const free = DOCUMENT_CHUNK_BYTES - this.#pending.length;
      this.#pending.add(rest.subarray(0, free), DOCUMENT_CHUNK_BYTES);
      rest = rest.subarray(free);
      if (this.#pending.length === DOCUMENT_CHUNK_BYTES) await this.flush();
    }
  }

  async flush(): Promise<void> {
    if (this.#pending.length === 0) return;
    const name = chunkName(this.#uploadName, this.#chunkCount++);
    // `create` reports whether the chunk already existed, and that is ignored. The name is unique, so the chunk can only stem
    // from an earlier attempt of this same write.
    await this.storage.create('chunks', name, this.#pending.take());
  }

  /** Records whether a stored document may already refer to the chunks. If so, `discard` does not remove them. */
  setKept(isKept: boolean): void {
    this.#isKept = isKept;
  }

  /**
   * Removes the uploaded chunks, unless a stored document may refer to them. It never rejects, because a periodic cleanup removes
   * any chunks that remain.
   */
  async discard(): Promise<void> {
    if (this.#isKept) return;
    try {
      for (const name of chunkNames(this.content)) await this.storage.remove('chunks', name);
    } catch {
      // This error is ignored, because the caller reports the more important reason why the upload has failed.
    }
  }
}
