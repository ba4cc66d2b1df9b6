/** Where a document store keeps its data: small objects that are written once, in three folders (ADR 140). */

export const OBJECT_FOLDERS = ['entries', 'chunks', 'expiries'] as const;
export type ObjectFolder = (typeof OBJECT_FOLDERS)[number];

/**
 * The pattern of object names. The store generates them and a client never does, so they are safe in paths, URLs and NATS
 * subjects.
 */
export const OBJECT_NAME = /^[0-9a-f-]{1,100}$/;

/** A storage of immutable objects in folders. Every method may throw `StorageError`. */
export interface ObjectStorage {
  /**
   * Whether the storage must not be changed, because a restored copy shares it with its original. Sweeps, erasures and purges
   * skip it.
   */
  readonly isReadOnly?: boolean;
  /**
   * Writes a new object, which is durable when the promise resolves.
   * @returns false, without changing anything, if the name is already taken
   */
  create(folder: ObjectFolder, name: string, bytes: Uint8Array): Promise<boolean>;
  /** Returns the object's bytes, or undefined if there is no such object. */
  read(folder: ObjectFolder, name: string): Promise<Uint8Array | undefined>;
  /** Removes an object. It does nothing if the object does not exist, or if its bytes differ from `expected`. */
  remove(folder: ObjectFolder, name: string, expected?: Uint8Array): Promise<void>;
  list(folder: ObjectFolder): Promise<readonly string[]>;
  /**
   * Checks that this machine's disk has space for another document.
   * @throws StorageError (`full`) if it has not
   */
  checkSpace?(): void;
  /** Removes the files that crashed calls of `create` have left behind before the given time. */
  removeUnfinished?(beforeMs: number): Promise<void>;
}

/** The storage cannot do its work at present. A client may retry later. */
export class StorageError extends Error {
  override readonly name = 'StorageError';

  constructor(
    readonly reason: 'full' | 'unavailable' | 'read-only',
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}
