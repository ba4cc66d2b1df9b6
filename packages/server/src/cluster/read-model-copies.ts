/**
 * The history of a partition for a broker that has none, because it is new or has lost its data: another replica copies its
 * read model, and the broker fetches the copy piece by piece before it opens its own.
 */
import type { BrokerRequests } from '@grevy/cluster';
import { ClusterError } from '@grevy/cluster/errors';
import type { Runtime, Timer } from '@grevy/protocol';
import { ReadModelUnavailableError } from '@grevy/read-model';
import { open, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  READ_MODEL_COPY_SILENCE_MS,
  READ_MODEL_PIECE_BYTES,
  OTHER_BROKERS_PAUSE_MS,
  OTHER_BROKERS_WAIT_MS,
} from '../limits.js';
import { callBroker } from './call-broker.js';
import type { ReadModelCopyRequest } from './broker-request.js';

export interface ReadModelPiece {
  /** In base64. */
  readonly bytes: string;
  /** Of the whole copy. */
  readonly byteLength: number;
}

interface Copy {
  readonly file: string;
  timer: Timer;
}

export class ReadModelCopies {
  readonly #copies = new Map<string, Copy>();

  /** @param copyInto makes a copy of the read model of a partition */
  constructor(
    private readonly directory: string,
    private readonly copyInto: (partitionId: number, file: string) => Promise<void>,
    private readonly runtime: Runtime,
  ) {}

  /** @throws when there is no such copy, or none can be made */
  async piece({ partitionId, asker, from }: ReadModelCopyRequest): Promise<ReadModelPiece> {
    const name = `${partitionId}-${asker.replaceAll(/\W/g, '')}`;
    if (from === 0) await this.#make(name, partitionId);
    const copy = this.#copies.get(name);
    if (copy === undefined) throw new Error('The copy of the history is gone.');
    copy.timer.cancel();
    copy.timer = this.#removeLater(name);
    const file = await open(copy.file, 'r');
    try {
      const { size: byteLength } = await file.stat();
      const { buffer, bytesRead } = await file.read(Buffer.alloc(READ_MODEL_PIECE_BYTES), 0, undefined, from);
      return { bytes: buffer.toString('base64', 0, bytesRead), byteLength };
    } finally {
      await file.close();
    }
  }

  /** Removes what nobody has fetched to the end. */
  async close(): Promise<void> {
    await Promise.all([...this.#copies.keys()].map((name) => this.#remove(name)));
  }

  async #make(name: string, partitionId: number): Promise<void> {
    await this.#remove(name);
    const file = join(this.directory, `copy-${name}.db`);
    await rm(file, { force: true });
    await this.copyInto(partitionId, file);
    this.#copies.set(name, { file, timer: this.#removeLater(name) });
  }

  #removeLater(name: string): Timer {
    return this.runtime.after(
      READ_MODEL_COPY_SILENCE_MS,
      () => void this.#remove(name).catch(() => undefined),
    );
  }

  async #remove(name: string): Promise<void> {
    const copy = this.#copies.get(name);
    this.#copies.delete(name);
    copy?.timer.cancel();
    if (copy !== undefined) await rm(copy.file, { force: true });
  }
}

/**
 * Fetches the read model of a partition from another replica. Those that are not heard yet, or do not answer yet, are waited for.
 * @returns whether one had it; without it, history begins with what the log has
 */
export async function fetchReadModel(
  requests: BrokerRequests,
  partitionId: number,
  file: string,
  runtime: Runtime,
): Promise<boolean> {
  const arriving = `${file}.arriving`;
  const untilMs = runtime.monotonicMs() + OTHER_BROKERS_WAIT_MS;
  const without = new Set<number | undefined>([requests.nodeId]);
  while (runtime.monotonicMs() < untilMs) {
    const { nodeIds } = requests.partitions?.[partitionId - 1] ?? { nodeIds: [] };
    for (const nodeId of nodeIds.filter((each) => !without.has(each))) {
      try {
        await fetchFrom(requests, nodeId, partitionId, arriving);
        await rename(arriving, file);
        return true;
      } catch (error) {
        await rm(arriving, { force: true });
        if (!isSilence(error)) without.add(nodeId);
      }
    }
    if (nodeIds.length > 0 && nodeIds.every((nodeId) => without.has(nodeId))) return false;
    await new Promise<void>((resolve) => runtime.after(OTHER_BROKERS_PAUSE_MS, resolve));
  }
  return false;
}

/** The broker did not answer: it may only have begun to start. */
function isSilence(error: unknown): boolean {
  return error instanceof ReadModelUnavailableError && error.cause instanceof ClusterError;
}

async function fetchFrom(
  requests: BrokerRequests,
  nodeId: number,
  partitionId: number,
  target: string,
): Promise<void> {
  const file = await open(target, 'w', 0o600);
  try {
    for (let from = 0, byteLength = 1; from < byteLength;) {
      const request = { kind: 'history', partitionId, asker: requests.member, from } as const;
      const piece = (await callBroker(requests, nodeId, request)) as ReadModelPiece;
      const bytes = Buffer.from(piece.bytes, 'base64');
      if (bytes.length === 0) throw new Error('The copy of the history is not whole.');
      await file.write(bytes, 0, bytes.length, from);
      from += bytes.length;
      ({ byteLength } = piece);
    }
    await file.sync();
  } finally {
    await file.close();
  }
}
