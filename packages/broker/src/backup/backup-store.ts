/** Where backups are kept: named objects, each written once and as a whole. */
export interface BackupStore {
  /** It is there when the promise resolves, and not before. Names have slashes, as in `1/20/0/manifest.json`. */
  write(name: string, bytes: AsyncIterable<Uint8Array>): Promise<void>;
  /** @throws when there is none */
  read(name: string): AsyncIterable<Uint8Array>;
  /** The length of an object in bytes; undefined if that cannot be found out, in which case `read` reports the cause. */
  size(name: string): Promise<number | undefined>;
  /** The names that begin with the prefix. */
  list(prefix: string): Promise<readonly string[]>;
  /** Removes what a failed or interrupted `write` has left. A whole object of that name stays. */
  abortWrite(name: string): Promise<void>;
  /** Does nothing when there is none. */
  remove(name: string): Promise<void>;
}
