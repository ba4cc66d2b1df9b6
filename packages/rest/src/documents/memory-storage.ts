/** The documents of a server without a data directory. */
import { MAX_EPHEMERAL_DOCUMENT_BYTES } from '../limits.js';
import { type ObjectFolder, type ObjectStorage, StorageError } from './object-storage.js';

export class MemoryStorage implements ObjectStorage {
  readonly #folders: Readonly<Record<ObjectFolder, Map<string, Uint8Array>>> = {
    entries: new Map(),
    chunks: new Map(),
    expiries: new Map(),
  };
  #bytes = 0;

  async create(folder: ObjectFolder, name: string, bytes: Uint8Array): Promise<boolean> {
    if (this.#folders[folder].has(name)) return false;
    if (this.#bytes + bytes.length > MAX_EPHEMERAL_DOCUMENT_BYTES) {
      throw new StorageError(
        'full',
        `A server without a data directory holds at most ${MAX_EPHEMERAL_DOCUMENT_BYTES} bytes of documents (MAX_EPHEMERAL_DOCUMENT_BYTES).`,
      );
    }
    // The bytes are copied, because they may be a view of a larger buffer.
    this.#folders[folder].set(name, new Uint8Array(bytes));
    this.#bytes += bytes.length;
    return true;
  }

  async read(folder: ObjectFolder, name: string): Promise<Uint8Array | undefined> {
    return this.#folders[folder].get(name);
  }

  async remove(folder: ObjectFolder, name: string, expected?: Uint8Array): Promise<void> {
    const bytes = this.#folders[folder].get(name);
    if (bytes === undefined || (expected !== undefined && Buffer.compare(bytes, expected) !== 0)) return;
    this.#folders[folder].delete(name);
    this.#bytes -= bytes.length;
  }

  async list(folder: ObjectFolder): Promise<readonly string[]> {
    return [...this.#folders[folder].keys()];
  }
}
