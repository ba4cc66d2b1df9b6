/**
 * The file into which a replica downloads another broker's read model. A metadata file beside it records which copy is being
 * downloaded and how many bytes are durable, so that the download resumes after a restart.
 */
import { appendFile, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { writeFileAtomically } from '@grevy/broker';
import { fileBytes } from '../file-bytes.js';
import { READ_MODEL_SYNC_BYTES } from '../limits.js';

/** Identifies the copy of a read model's database file that another broker holds ready for transfer. */
export interface ImageName {
  readonly nodeId: number;
  readonly asker: string;
}

interface Note extends ImageName {
  readonly length: number;
}

export class ArrivingFile {
  #length: number;

  static async create(path: string, image: ImageName): Promise<ArrivingFile> {
    await ArrivingFile.remove(path);
    await writeFile(path, '', { mode: 0o600 });
    return new ArrivingFile(path, image, 0);
  }

  /** Reopens the file of an interrupted transfer from the given broker, or returns undefined if there is none. */
  static async resume(path: string, nodeId: number): Promise<ArrivingFile | undefined> {
    const note = await readFile(noteOf(path), 'utf8')
      .then((text) => JSON.parse(text) as Note)
      .catch(() => undefined);
    if (note?.nodeId !== nodeId || fileBytes(path) < note.length) return undefined;
    await truncate(path, note.length);
    return new ArrivingFile(path, note, note.length);
  }

  static async remove(path: string): Promise<void> {
    for (const file of [noteOf(path), path]) await rm(file, { force: true });
  }

  private constructor(
    private readonly path: string,
    readonly image: ImageName,
    length: number,
  ) {
    this.#length = length;
  }

  get length(): number {
    return this.#length;
  }

  /** Appends a piece to the file, which is durable once its last piece has been appended. */
  async append(piece: Buffer, totalBytes: number): Promise<void> {
    const length = this.#length + piece.length;
    const isLast = length >= totalBytes;
    const isNoteDue = length % READ_MODEL_SYNC_BYTES < piece.length;
    await appendFile(this.path, piece, { flush: isLast || isNoteDue });
    this.#length = length;
    // Check the length, because a full disk or a deleted file would otherwise leave a database with shifted pages.
    if (fileBytes(this.path) !== length) throw new Error(`${this.path} was changed during the transfer.`);
    const note: Note = { ...this.image, length };
    if (isLast) await rm(noteOf(this.path), { force: true });
    else if (isNoteDue) await writeFileAtomically(noteOf(this.path), JSON.stringify(note));
  }
}

function noteOf(path: string): string {
  return `${path}.json`;
}
