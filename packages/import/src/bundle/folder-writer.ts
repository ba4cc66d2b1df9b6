/** Writes the files of a bundle durably, makes them accessible only to their owner, and computes their checksums. */
import { createHash } from 'node:crypto';
import { chmod, type FileHandle, mkdir, open, readdir, rm, rmdir, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { BUNDLE_WRITE_LENGTH, MAX_BUNDLE_FILE_BYTES, MAX_BUNDLE_LINE_BYTES } from '../limits.js';
import { BundleError } from './bundle.js';
import {
  EVIDENCE_FILE,
  FOLDERS,
  INCOMPLETE_MARKER,
  LIST_FILES,
  MANIFEST_CHECKSUM_FILE,
  MANIFEST_FILE,
} from './bundle-layout.js';
import type { Checksum, ListChecksum } from './manifest.js';

const OWNER_FILE = 0o600;
const OWNER_FOLDER = 0o700;
const OWN_NAMES = [
  MANIFEST_CHECKSUM_FILE,
  MANIFEST_FILE,
  EVIDENCE_FILE,
  ...Object.values(LIST_FILES),
  ...FOLDERS,
];

export function sha256Of(content: Uint8Array | string): string {
  return createHash('sha256').update(content).digest('hex');
}

/**
 * Writes the files of a bundle. It works in the target folder itself, and not in a temporary one that is renamed, because the
 * target may be a mounted volume.
 */
export class FolderWriter {
  readonly #lists: ListWriter[] = [];

  private constructor(
    private readonly directory: string,
    private readonly isNew: boolean,
  ) {}

  /**
   * Prepares the folder.
   * @throws BundleError if it contains anything but the files of an interrupted attempt
   */
  static async begin(directory: string): Promise<FolderWriter> {
    const first = await mkdir(resolve(directory), { recursive: true, mode: OWNER_FOLDER });
    for (
      let created = resolve(directory);
      first !== undefined && created.startsWith(first);
      created = dirname(created)
    )
      await syncFolder(dirname(created));
    const writer = new FolderWriter(directory, first !== undefined);
    const names = (await readdir(directory)).filter((name) => name !== 'lost+found');
    const isInterrupted =
      names.includes(INCOMPLETE_MARKER) &&
      names.every((name) => name === INCOMPLETE_MARKER || OWN_NAMES.includes(name));
    if (isInterrupted) await writer.#removeFiles();
    else if (names.length > 0)
      throw new BundleError(`The folder ${directory} is not empty. Name a new folder for the bundle.`);
    // This may fail on a mounted volume that has another owner. The files have their own restrictive mode anyway.
    await chmod(directory, OWNER_FOLDER).catch(() => undefined);
    await writer.file(INCOMPLETE_MARKER, 'This bundle is being written, or its writer was interrupted.\n');
    await syncFolder(directory);
    for (const folder of FOLDERS) await mkdir(join(directory, folder), { mode: OWNER_FOLDER });
    return writer;
  }

  async file(path: string, content: Uint8Array | string): Promise<Checksum> {
    const bytes = Buffer.byteLength(content);
    if (bytes > MAX_BUNDLE_FILE_BYTES)
      throw new BundleError(`${path} has more than ${MAX_BUNDLE_FILE_BYTES} bytes (MAX_BUNDLE_FILE_BYTES).`);
    await writeFile(join(this.directory, path), content, { flag: 'wx', mode: OWNER_FILE, flush: true });
    return { bytes, sha256: sha256Of(content) };
  }

  async list(name: string): Promise<ListWriter> {
    const list = new ListWriter(name, await open(join(this.directory, name), 'wx', OWNER_FILE));
    this.#lists.push(list);
    return list;
  }

  /** Syncs the folder and removes the incomplete marker, which makes the bundle valid. */
  async commit(): Promise<void> {
    for (const folder of [...FOLDERS, '.']) await syncFolder(join(this.directory, folder));
    await rm(join(this.directory, INCOMPLETE_MARKER));
    await syncFolder(this.directory);
  }

  /** Removes the files written so far, because they contain personal data. */
  async discard(): Promise<void> {
    for (const list of this.#lists) await list.close();
    await this.#removeFiles();
    if (this.isNew) await rmdir(this.directory);
  }

  async #removeFiles(): Promise<void> {
    for (const name of [...OWN_NAMES, INCOMPLETE_MARKER])
      await rm(join(this.directory, name), { recursive: true, force: true });
  }
}

/** A file of JSON lines. */
export class ListWriter {
  readonly #hash = createHash('sha256');
  #pending = '';
  #bytes = 0;
  #lines = 0;

  constructor(
    private readonly name: string,
    private readonly handle: FileHandle,
  ) {}

  get lines(): number {
    return this.#lines;
  }

  async add(json: string): Promise<void> {
    this.#lines++;
    if (json.length > MAX_BUNDLE_LINE_BYTES / 3 && Buffer.byteLength(json) > MAX_BUNDLE_LINE_BYTES) {
      throw new BundleError(
        `Line ${this.#lines} of ${this.name} would have more than ${MAX_BUNDLE_LINE_BYTES} bytes (MAX_BUNDLE_LINE_BYTES).`,
      );
    }
    this.#pending += `${json}\n`;
    if (this.#pending.length >= BUNDLE_WRITE_LENGTH) await this.#flush();
  }

  async end(): Promise<ListChecksum> {
    await this.#flush();
    await this.handle.sync();
    await this.close();
    return { lines: this.#lines, bytes: this.#bytes, sha256: this.#hash.digest('hex') };
  }

  close(): Promise<void> {
    return this.handle.close();
  }

  async #flush(): Promise<void> {
    const bytes = Buffer.from(this.#pending);
    this.#pending = '';
    this.#hash.update(bytes);
    this.#bytes += bytes.length;
    await this.handle.writeFile(bytes);
  }
}

async function syncFolder(path: string): Promise<void> {
  // Windows cannot open a folder for syncing, and makes directory entries durable by itself.
  if (process.platform === 'win32') return;
  const handle = await open(path, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
