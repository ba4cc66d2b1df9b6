/**
 * Wraps a document storage that lies outside the installation's own data. An installation that is a restored copy of another may
 * only read this storage, because the documents belong to the original installation (ADR 76).
 */
import { type ObjectFolder, type ObjectStorage, StorageError } from '@grevy/rest';

/** Returns whether the server is a restored copy, or undefined in a standalone gateway that has not heard from a broker yet. */
export type IsCopy = () => boolean | undefined;

export class SharedStorage implements Required<ObjectStorage> {
  constructor(
    private readonly storage: ObjectStorage,
    private readonly isCopy: IsCopy,
  ) {}

  get isReadOnly(): boolean {
    return this.isCopy() === true;
  }

  read(folder: ObjectFolder, name: string): Promise<Uint8Array | undefined> {
    return this.storage.read(folder, name);
  }

  list(folder: ObjectFolder): Promise<readonly string[]> {
    return this.storage.list(folder);
  }

  async create(folder: ObjectFolder, name: string, bytes: Uint8Array): Promise<boolean> {
    return this.#writable.create(folder, name, bytes);
  }

  async remove(folder: ObjectFolder, name: string, expected?: Uint8Array): Promise<void> {
    await this.#writable.remove(folder, name, expected);
  }

  checkSpace(): void {
    this.#writable.checkSpace?.();
  }

  async removeUnfinished(beforeMs: number): Promise<void> {
    await this.#writable.removeUnfinished?.(beforeMs);
  }

  get #writable(): ObjectStorage {
    const isCopy = this.isCopy();
    if (isCopy === false) return this.storage;
    throw isCopy
      ? new StorageError(
          'read-only',
          'This is a restored copy, which does not change the document stores of its original.',
        )
      : new StorageError('unavailable', 'The document store cannot be changed before a broker is reachable.');
  }
}
