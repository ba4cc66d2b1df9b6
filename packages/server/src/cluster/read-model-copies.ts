/** Supplies images of this broker's read models, which other replicas fetch piece by piece (`read-model/other-replicas.ts`). */
import type { Runtime, Timer } from '@grevy/protocol';
import { READ_MODEL_VERSION, type Progress, type ReadModelImage } from '@grevy/read-model';
import { READ_MODEL_COPY_SILENCE_MS, READ_MODEL_MAX_SILENCE_MS, READ_MODEL_PIECE_BYTES } from '../limits.js';
import type { ReadModelCopyRequest } from './broker-request.js';
import { isDoneInTime } from './is-done-in-time.js';

export interface ReadModelPiece {
  /** The bytes of the piece, in base64. */
  readonly bytes: string;
  /** The size of the whole database file that is being copied, in bytes. */
  readonly byteLength: number;
}

export interface OfferedReadModel extends Progress {
  /** The size of the read model's database file, in bytes. */
  readonly byteLength: number;
}

/** The read model of a replica, as the source of a copy. Both methods throw while that read model is being repaired. */
interface ImageSource {
  offer(): OfferedReadModel;
  openImage(): Promise<ReadModelImage>;
}

interface Transfer {
  readonly image: Promise<ReadModelImage>;
  readonly startedMs: number;
  /** The response to the latest request. It is kept, because the request is repeated if the response is late or lost. */
  latest?: { readonly from: number; readonly piece: Promise<ReadModelPiece> };
  timer?: Timer;
}

/**
 * Returns how long a transfer waits for a silent peer. The wait grows with the transfer's duration, because starting over would
 * lose more work.
 */
export function allowedSilenceMs(atLeastMs: number, elapsedMs: number): number {
  return atLeastMs + Math.min(elapsedMs, READ_MODEL_MAX_SILENCE_MS);
}

export class ReadModelCopies {
  readonly #transfers = new Map<string, Transfer>();

  constructor(
    private readonly sourceOf: (partitionId: number) => ImageSource,
    private readonly runtime: Runtime,
  ) {}

  /**
   * Describes how complete a copy of the partition's read model would be.
   * @throws if there is nothing to copy
   */
  offer(partitionId: number): OfferedReadModel {
    return this.sourceOf(partitionId).offer();
  }

  /**
   * Returns the requested piece of a read model's image.
   * @returns `pending` while the piece is not ready; the replica then repeats its request
   * @throws when the image has been closed, or cannot be opened or read
   */
  async piece({
    partitionId,
    asker,
    from,
    version = 0,
  }: ReadModelCopyRequest): Promise<ReadModelPiece | 'pending'> {
    const { runtime } = this;
    if (version < READ_MODEL_VERSION) throw new Error('has a read model of a newer version');
    const name = `${partitionId}-${asker}`;
    const transfer = this.#transfers.get(name) ?? (from === 0 ? this.#begin(name, partitionId) : undefined);
    if (transfer === undefined) throw new Error('no longer has the image of its read model');
    transfer.timer?.cancel();
    const silenceMs = allowedSilenceMs(
      READ_MODEL_COPY_SILENCE_MS,
      runtime.monotonicMs() - transfer.startedMs,
    );
    transfer.timer = runtime.after(silenceMs, () => void this.#end(name));
    if (transfer.latest?.from !== from) transfer.latest = { from, piece: readPiece(transfer, from) };
    const { piece } = transfer.latest;
    return (await isDoneInTime(piece, runtime)) ? piece : 'pending';
  }

  async close(): Promise<void> {
    await Promise.all([...this.#transfers.keys()].map((name) => this.#end(name)));
  }

  #begin(name: string, partitionId: number): Transfer {
    const transfer = { image: this.sourceOf(partitionId).openImage(), startedMs: this.runtime.monotonicMs() };
    this.#transfers.set(name, transfer);
    return transfer;
  }

  async #end(name: string): Promise<void> {
    const transfer = this.#transfers.get(name);
    this.#transfers.delete(name);
    transfer?.timer?.cancel();
    const image = await transfer?.image.catch(() => undefined);
    await image?.close();
  }
}

async function readPiece(transfer: Transfer, from: number): Promise<ReadModelPiece> {
  const image = await transfer.image;
  const bytes = await image.read(from, READ_MODEL_PIECE_BYTES);
  // Close the database image as soon as its last piece has been read, because an open image delays the erasure of deleted data.
  // The last piece stays in memory in case the receiver requests it again.
  if (from + bytes.length === image.byteLength) await image.close();
  return { bytes: bytes.toString('base64'), byteLength: image.byteLength };
}
