/**
 * A file beside the log that records its durable position. A corrupt batch at the end of the log looks like a torn
 * write, unless a later batch proves that it was durable. For the last batches, this note is the only proof (ADR 22).
 *
 * Two slots of 32 bytes, each in a block of its own, are written in turn:
 *
 * | offset | size | field |
 * |---|---|---|
 * | 0 | 4 | magic `F5 47 52 4E` |
 * | 4 | 4 | CRC-32 of the rest |
 * | 8 | 2 | format version |
 * | 12 | 4 | salt of the log |
 * | 16 | 8 | position of the last record that was durable |
 *
 * Invariants:
 *  1. A position is noted only after the sync that made it durable, so the note may be late but never ahead.
 *  2. The note is optional. A missing or damaged note, or that of another log, is ignored, and so is a failed write.
 *  3. The note is synced only at a clean stop. After a crash it may lag by one period, and after a power failure
 *     also by the writes that the operating system had not flushed.
 */
import { join } from 'node:path';
import { invariant, type Runtime, type Timer } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { syncDirectory } from './directories.js';
import { crc32 } from './checksum.js';
import { DURABLE_NOTE_PERIOD_MS } from './limits.js';
import { whenMissing } from './log-error.js';
import type { OpenSegmentFile, SegmentFile } from './segment-file.js';
import { readUint64, writeUint64 } from './uint64.js';

const FILE_NAME = 'durable-note';
const MAGIC = Buffer.from([0xf5, 0x47, 0x52, 0x4e]);
const FORMAT_VERSION = 1;
const SLOT_BYTES = 32;
const SLOT_OFFSETS = [0, 4096] as const;

export interface NotedPosition {
  /** Identifies the log that the position belongs to. */
  readonly salt: number;
  readonly position: number;
}

/** Returns the highest durable position in the note in `directory`, or undefined if there is no intact note. */
export async function readDurableNote(
  directory: string,
  openFile: OpenSegmentFile,
): Promise<NotedPosition | undefined> {
  const file = await openNote(directory, 'read', openFile);
  if (file === undefined) return undefined;
  try {
    const slots = await slotsOf(file);
    return slots.reduce((highest, slot) =>
      (slot?.position ?? -1) > (highest?.position ?? -1) ? slot : highest,
    );
  } finally {
    await file.close();
  }
}

export class DurableNote {
  #position = 0;
  #notedPosition = 0;
  #writing: Promise<void> | undefined;
  #pause: Timer | undefined;

  private constructor(
    private readonly file: SegmentFile,
    private readonly salt: number,
    private slot: number,
    private readonly runtime: Runtime,
  ) {}

  /** Opens the note for writing. If the log has no note, this creates an empty file and syncs its directory. */
  static async open(
    directory: string,
    salt: number,
    openFile: OpenSegmentFile,
    runtime: Runtime = SYSTEM_RUNTIME,
  ): Promise<DurableNote> {
    const existing = await openNote(directory, 'write', openFile);
    if (existing !== undefined)
      return new DurableNote(existing, salt, await staleSlot(existing, salt), runtime);
    const file = await openFile(join(directory, FILE_NAME), 'create');
    await syncDirectory(directory);
    return new DurableNote(file, salt, 0, runtime);
  }

  /** Records that the log is durable up to `position`. The note is written at most once per period. */
  durableUpTo(position: number): void {
    invariant(position >= this.#position, 'The durable position must not decrease');
    this.#position = position;
    if (this.#writing === undefined && this.#pause === undefined) this.#write();
  }

  /** Writes and syncs the last position. */
  async close(): Promise<void> {
    this.#pause?.cancel();
    await this.#writing;
    this.#pause?.cancel();
    this.#write();
    await this.#writing;
    this.#pause?.cancel();
    await this.file.sync().catch(() => undefined);
    await this.file.close();
  }

  #write(): void {
    const position = this.#position;
    if (position === this.#notedPosition) return;
    const offset = SLOT_OFFSETS[this.slot] ?? 0;
    this.#writing = this.file.write([encodeSlot({ salt: this.salt, position })], offset).then(
      () => {
        this.#notedPosition = position;
        this.slot = 1 - this.slot;
        this.#writing = undefined;
        this.#pauseBeforeNext();
      },
      // A failed write is ignored and retried with the next position, because the disk may have been full only briefly.
      () => {
        this.#writing = undefined;
      },
    );
  }

  #pauseBeforeNext(): void {
    this.#pause = this.runtime.after(DURABLE_NOTE_PERIOD_MS, () => {
      this.#pause = undefined;
      this.#write();
    });
  }
}

async function openNote(
  directory: string,
  access: 'read' | 'write',
  openFile: OpenSegmentFile,
): Promise<SegmentFile | undefined> {
  return openFile(join(directory, FILE_NAME), access).catch(whenMissing(undefined));
}

/** Returns the index of the slot that may be overwritten, because the other slot has the newest position. */
async function staleSlot(file: SegmentFile, salt: number): Promise<number> {
  const [first, second] = (await slotsOf(file)).map((slot) => (slot?.salt === salt ? slot.position : -1));
  return (first ?? -1) > (second ?? -1) ? 1 : 0;
}

async function slotsOf(file: SegmentFile): Promise<readonly (NotedPosition | undefined)[]> {
  const slots: (NotedPosition | undefined)[] = [];
  for (const offset of SLOT_OFFSETS) {
    const bytes = Buffer.alloc(SLOT_BYTES);
    await file.read(bytes, offset);
    slots.push(decodeSlot(bytes));
  }
  return slots;
}

function encodeSlot({ salt, position }: NotedPosition): Buffer {
  const bytes = Buffer.alloc(SLOT_BYTES);
  bytes.set(MAGIC, 0);
  bytes.writeUInt16BE(FORMAT_VERSION, 8);
  bytes.writeUInt32BE(salt, 12);
  writeUint64(bytes, 16, position);
  bytes.writeUInt32BE(crc32(bytes.subarray(8), 0), 4);
  return bytes;
}

function decodeSlot(bytes: Buffer): NotedPosition | undefined {
  if (bytes.compare(MAGIC, 0, MAGIC.length, 0, MAGIC.length) !== 0) return undefined;
  if (crc32(bytes.subarray(8), 0) !== bytes.readUInt32BE(4)) return undefined;
  if (bytes.readUInt16BE(8) !== FORMAT_VERSION) return undefined;
  const position = readUint64(bytes, 16);
  return Number.isSafeInteger(position) ? { salt: bytes.readUInt32BE(12), position } : undefined;
}
