/** Documents in a bucket of Amazon S3, or of another server that speaks its protocol. */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { OBJECT_NAME, type ObjectFolder, type ObjectStorage, StorageError } from '@grevy/rest';
import { readAll } from '@grevy/runtime/memory';
import { S3BackupStore, type S3Settings } from '../backup/s3-backup-store.js';
import { hasS3Code } from '../backup/s3-errors.js';
import { MAX_S3_RESPONSE_BYTES } from '../limits.js';

export class S3Storage implements ObjectStorage {
  readonly #bucket: S3BackupStore;

  constructor(settings: S3Settings, runtime: Pick<Runtime, 'after'>) {
    this.#bucket = new S3BackupStore(settings, runtime);
  }

  create(folder: ObjectFolder, name: string, bytes: Uint8Array): Promise<boolean> {
    return this.#bucket.writeIfAbsent(`${folder}/${name}`, bytes).catch(unavailable);
  }

  read(folder: ObjectFolder, name: string): Promise<Uint8Array | undefined> {
    const tooLarge = () => new Error(`${folder}/${name} is no object of a document store`);
    return readAll(this.#bucket.read(`${folder}/${name}`), MAX_S3_RESPONSE_BYTES, tooLarge).catch(
      // The error code is checked, because a missing bucket has the same status but does not mean that the document was deleted.
      (error: unknown) => (hasS3Code(error, 'NoSuchKey') ? undefined : unavailable(error)),
    );
  }

  async remove(folder: ObjectFolder, name: string, expected?: Uint8Array): Promise<void> {
    if (expected !== undefined) {
      const present = await this.read(folder, name);
      if (present === undefined || Buffer.compare(present, expected) !== 0) return;
    }
    await this.#bucket.remove(`${folder}/${name}`).catch(unavailable);
  }

  async list(folder: ObjectFolder): Promise<readonly string[]> {
    const paths = await this.#bucket.list(`${folder}/`).catch(unavailable);
    return paths.map((path) => path.slice(folder.length + 1)).filter((name) => OBJECT_NAME.test(name));
  }
}

function unavailable(error: unknown): never {
  const reason = messageOf(error);
  throw new StorageError('unavailable', `The document store is unavailable. ${reason}`, { cause: error });
}
