/** Reads the files of a bundle, and compares each with its checksum. No link is followed, so nothing outside the folder is read. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { lstat, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { messageOf } from '@grevy/protocol/message-of';
import { ByteAccumulator } from '@grevy/runtime/memory';
import { MAX_BUNDLE_FILE_BYTES, MAX_BUNDLE_LINE_BYTES } from '../limits.js';
import { BundleError } from './bundle.js';
import { sha256Of } from './folder-writer.js';
import type { Checksum } from './manifest.js';

const LINE_FEED = 0x0a;

export class FolderReader {
  constructor(readonly directory: string) {}

  damaged(problem: string): BundleError {
    return new BundleError(
      `The bundle ${this.directory} is damaged: ${problem}. Copy it again without changing it, or read the source again.`,
    );
  }

  /** The size of a file; undefined if it does not exist. */
  async sizeOf(path: string): Promise<number | undefined> {
    try {
      const folder = dirname(path);
      const isInFolder = folder === '.' || (await lstat(join(this.directory, folder))).isDirectory();
      const stats = await lstat(join(this.directory, path));
      if (isInFolder && stats.isFile()) return stats.size;
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
      throw this.#unreadable(error);
    }
    throw this.damaged(`${path} is a link or a folder, but has to be a file of the bundle`);
  }

  /** Reads a file without comparing it with a checksum. */
  async uncheckedFile(path: string, maxBytes: number): Promise<Buffer> {
    const size = await this.sizeOf(path);
    if (size === undefined) throw this.damaged(`${path} is missing`);
    if (size > maxBytes) throw this.damaged(`${path} has more than ${maxBytes} bytes`);
    return readFile(join(this.directory, path)).catch((error: unknown) => {
      throw this.#unreadable(error);
    });
  }

  async file(path: string, expected: Checksum): Promise<Buffer> {
    await this.#checkSize(path, expected);
    const content = await this.uncheckedFile(path, MAX_BUNDLE_FILE_BYTES);
    this.#checkHash(path, sha256Of(content), expected);
    return content;
  }

  async verify(path: string, expected: Checksum): Promise<void> {
    const chunks = this.#chunks(path, expected);
    while ((await chunks.next()).done !== true);
  }

  /**
   * Yields a file's lines. The checksum is compared again at the end, because the file may have changed since it was verified.
   */
  async *lines(path: string, expected: Checksum): AsyncGenerator<Buffer> {
    const pending = new ByteAccumulator();
    for await (const chunk of this.#chunks(path, expected)) {
      let start = 0;
      for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED, start)) {
        const piece = chunk.subarray(start, end);
        start = end + 1;
        if (pending.length === 0) yield piece;
        else {
          pending.add(piece, MAX_BUNDLE_LINE_BYTES);
          yield pending.take();
        }
      }
      pending.add(chunk.subarray(start), MAX_BUNDLE_LINE_BYTES);
      if (pending.length > MAX_BUNDLE_LINE_BYTES)
        throw this.damaged(
          `a line of ${path} has more than ${MAX_BUNDLE_LINE_BYTES} bytes (MAX_BUNDLE_LINE_BYTES)`,
        );
    }
    if (pending.length > 0) yield pending.take();
  }

  async *#chunks(path: string, expected: Checksum): AsyncGenerator<Buffer> {
    await this.#checkSize(path, expected);
    const hash = createHash('sha256');
    const stream: AsyncIterable<Buffer> = createReadStream(join(this.directory, path));
    try {
      for await (const chunk of stream) {
        hash.update(chunk);
        yield chunk;
      }
    } catch (error) {
      throw this.#unreadable(error);
    }
    this.#checkHash(path, hash.digest('hex'), expected);
  }

  async #checkSize(path: string, { bytes }: Checksum): Promise<void> {
    const size = await this.sizeOf(path);
    if (size === undefined) throw this.damaged(`${path} is missing`);
    if (size < bytes) throw this.damaged(`${path} is cut short, and has ${size} of ${bytes} bytes`);
    if (size > bytes) {
      throw this.damaged(
        `${path} has ${size} bytes instead of ${bytes}, as after an edit or a conversion of its line endings`,
      );
    }
  }

  #checkHash(path: string, sha256: string, expected: Checksum): void {
    if (sha256 !== expected.sha256) throw this.damaged(`${path} does not match its checksum`);
  }

  #unreadable(error: unknown): BundleError {
    const isDenied = error instanceof Error && 'code' in error && error.code === 'EACCES';
    const advice = isDenied ? ' A bundle is readable only by the user who has written it.' : '';
    return new BundleError(`The bundle ${this.directory} cannot be read: ${messageOf(error)}.${advice}`);
  }
}
