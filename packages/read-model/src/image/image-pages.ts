/** The pages of one image: those that have changed since it was opened are in a scratch file, and the others in the database file. */
import { closeSync, openSync, readSync, unlinkSync, writeFileSync } from 'node:fs';

export class ImagePages {
  readonly #scratch: number;
  /** Maps a page number to the 1-based slot of the preserved page in the scratch file. */
  readonly #slots: Uint32Array;
  #preservedCount = 0;

  /**
   * Creates the scratch file for the preserved pages.
   * @param descriptor the file descriptor of the database file
   */
  constructor(
    file: string,
    private readonly descriptor: number,
    readonly pageBytes: number,
    readonly pageCount: number,
  ) {
    this.#slots = new Uint32Array(pageCount + 1);
    const scratch = `${file}.preserved-${scratchCount++}`;
    this.#scratch = openSync(scratch, 'w+', 0o600);
    // The scratch file is unlinked at once, so that a killed process does not leave it behind.
    unlinkSync(scratch);
  }

  /** Copies a page to the scratch file, unless the page has been preserved already. */
  preserve(page: number, content = (): Buffer => this.read(page, 1)): void {
    if (page > this.pageCount || this.#slots[page] !== 0) return;
    writeFileSync(this.#scratch, content());
    this.#slots[page] = ++this.#preservedCount;
  }

  /**
   * Reads consecutive pages. A page beyond the end of the database file is either preserved, or was never written and is zero.
   */
  read(first: number, count: number): Buffer {
    const { pageBytes } = this;
    const bytes = Buffer.alloc(count * pageBytes);
    fill(bytes, this.descriptor, (first - 1) * pageBytes);
    this.#slots.subarray(first, first + count).forEach((slot, index) => {
      if (slot === 0) return;
      fill(bytes.subarray(index * pageBytes, (index + 1) * pageBytes), this.#scratch, (slot - 1) * pageBytes);
    });
    return bytes;
  }

  close(): void {
    closeSync(this.#scratch);
  }
}

/** Windows reserves the name of an unlinked file until the file is closed, so each scratch file gets a number. */
let scratchCount = 0;

function fill(bytes: Buffer, descriptor: number, position: number): void {
  for (let offset = 0, count = 1; offset < bytes.length && count > 0; offset += count)
    count = readSync(descriptor, bytes, offset, bytes.length - offset, position + offset);
}
