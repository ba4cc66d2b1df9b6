/** Asks the other replicas of a partition how complete their read models are, and fetches one of them. */
import { InsufficientSpaceError, type ReportProgress, type Transfers } from '@grevy/broker';
import type { BrokerRequests } from '@grevy/cluster';
import { ClusterError } from '@grevy/cluster/errors';
import type { Runtime } from '@grevy/protocol';
import {
  READ_MODEL_VERSION,
  ReadModelUnavailableError,
  type Progress,
  type RequireSpace,
} from '@grevy/read-model';
import type { ReadModelCopyRequest } from '../cluster/broker-request.js';
import { callBroker } from '../cluster/call-broker.js';
import {
  allowedSilenceMs,
  type OfferedReadModel,
  type ReadModelPiece,
} from '../cluster/read-model-copies.js';
import { OTHER_BROKERS_PAUSE_MS, READ_MODEL_PIECE_RETRY_MS } from '../limits.js';
import { ArrivingFile } from './arriving-file.js';

/** How much history a read model has. */
export interface Completeness {
  /** The time since which the read model has no gap, in epoch milliseconds; 0 if it never had a gap. */
  readonly completeSinceMs: number;
  /** The number of records in the read model's gaps. */
  readonly missingRecords: number;
}

/** A read model that can be fetched. */
export interface Offer extends Completeness {
  readonly nodeId: number;
  /** The size of the read model's file, or 0 if the broker does not report it. */
  readonly byteLength: number;
}

export interface Offers {
  /** The offers, with the most complete read model first. */
  readonly offers: readonly Offer[];
  /** Whether all replicas have responded. It is false if one is down or still starting. */
  readonly haveAllAnswered: boolean;
  /**
   * Whether waiting cannot yield a more complete read model than those offered. It is false if a replica has not responded, or is
   * still repairing its read model.
   */
  readonly isFinal: boolean;
}

export function completenessOf({ completeSinceMs = 0, gaps = [] }: Progress): Completeness {
  const missingRecords = gaps.reduce((sum, gap) => sum + gap.untilPosition - gap.fromPosition, 0);
  return { completeSinceMs, missingRecords };
}

/**
 * Compares two read models, and returns a negative number if the first is more complete. The one with fewer missing records wins.
 * On a tie, the one whose last gap ended earlier wins.
 */
export function compareCompleteness(one: Completeness, other: Completeness): number {
  return one.missingRecords - other.missingRecords || one.completeSinceMs - other.completeSinceMs;
}

export interface OtherReplicasOptions {
  readonly requests: BrokerRequests;
  readonly partitionId: number;
  readonly nodeIds: () => readonly number[];
  readonly transfers: Transfers;
  readonly requireSpace: RequireSpace | undefined;
  readonly runtime: Runtime;
}

export class OtherReplicas {
  #fetches = 0;

  constructor(private readonly options: OtherReplicasOptions) {}

  async offers(): Promise<Offers> {
    const answers = await Promise.all(this.options.nodeIds().map((nodeId) => this.#offerOf(nodeId)));
    const offers = answers.filter((answer) => typeof answer === 'object');
    offers.sort(compareCompleteness);
    const haveAllAnswered = !answers.includes('unreachable');
    return { offers, haveAllAnswered, isFinal: haveAllAnswered && !answers.includes('unusable') };
  }

  /**
   * Writes an image of the offered read model to a file.
   * @param stopped aborts the transfer, and leaves the incomplete file for the next start
   * @throws if the image does not arrive completely, and {InsufficientSpaceError} if the disk has no space for it
   */
  async fetch(offer: Offer, target: string, stopped: AbortSignal): Promise<void> {
    const { partitionId, transfers } = this.options;
    try {
      await transfers.track({ partitionId, kind: 'HISTORY' }, (report) =>
        this.#fetch(offer, target, stopped, report),
      );
    } catch (error) {
      if (!stopped.aborted) await ArrivingFile.remove(target);
      throw error;
    }
  }

  async #fetch(
    { nodeId, byteLength }: Offer,
    target: string,
    stopped: AbortSignal,
    report: ReportProgress,
  ): Promise<void> {
    const interrupted = await ArrivingFile.resume(target, nodeId);
    try {
      if (interrupted !== undefined) return await this.#receive(interrupted, stopped, report);
    } catch (error) {
      // These errors are passed on. Any other error means that the other broker no longer has the copy whose transfer was
      // interrupted, so a new transfer is started below.
      if (stopped.aborted || isUnreachable(error) || error instanceof InsufficientSpaceError) throw error;
    }
    this.#fetches += 1;
    const asker = `${this.options.requests.member}n${this.#fetches}`;
    const file = await ArrivingFile.create(target, { nodeId, asker });
    await this.#requireSpace(byteLength);
    report(0, byteLength);
    await this.#receive(file, stopped, report);
  }

  async #receive(file: ArrivingFile, stopped: AbortSignal, report: ReportProgress): Promise<void> {
    const { partitionId, runtime } = this.options;
    const { nodeId, asker } = file.image;
    const startedMs = runtime.monotonicMs();
    for (let totalBytes = Infinity; file.length < totalBytes;) {
      const request = {
        kind: 'history',
        partitionId,
        asker,
        from: file.length,
        version: READ_MODEL_VERSION,
      } as const;
      const silenceMs = allowedSilenceMs(READ_MODEL_PIECE_RETRY_MS, runtime.monotonicMs() - startedMs);
      const piece = await this.#piece(nodeId, request, silenceMs, stopped);
      if (piece === 'pending') continue;
      const bytes = Buffer.from(piece.bytes, 'base64');
      if (bytes.length === 0) throw new Error('The copy of the read model is incomplete.');
      totalBytes = piece.byteLength;
      // The space is checked for each piece, because the log and the transfers of other partitions fill the same disk.
      await this.#requireSpace(totalBytes - file.length);
      await file.append(bytes, totalBytes);
      report(file.length, totalBytes);
    }
  }

  async #requireSpace(bytes: number): Promise<void> {
    const { partitionId, requireSpace } = this.options;
    await requireSpace?.(bytes, `the history of partition ${partitionId}`);
  }

  /**
   * Requests one piece with retries, because a large copy takes minutes and must not restart whenever either broker is briefly
   * silent.
   */
  async #piece(
    nodeId: number,
    request: ReadModelCopyRequest,
    silenceMs: number,
    signal: AbortSignal,
  ): Promise<ReadModelPiece | 'pending'> {
    const { requests, runtime } = this.options;
    let untilMs: number | undefined;
    for (;;) {
      signal.throwIfAborted();
      try {
        return (await callBroker(requests, nodeId, request)) as ReadModelPiece | 'pending';
      } catch (error) {
        untilMs ??= runtime.monotonicMs() + silenceMs;
        if (!isUnreachable(error) || runtime.monotonicMs() >= untilMs) throw error;
      }
      await new Promise<void>((resolve) => runtime.after(OTHER_BROKERS_PAUSE_MS, resolve));
    }
  }

  async #offerOf(nodeId: number): Promise<Offer | 'none' | 'unusable' | 'unreachable'> {
    const { requests, partitionId } = this.options;
    try {
      const [progress] = (await callBroker(requests, nodeId, {
        kind: 'read-model',
        partitionId,
        request: { kind: 'progress' },
        isFromReplica: true,
      })) as readonly OfferedReadModel[];
      if (progress === undefined || progress.position === 0) return 'none';
      return { nodeId, byteLength: progress.byteLength, ...completenessOf(progress) };
    } catch (error) {
      return isUnreachable(error) ? 'unreachable' : 'unusable';
    }
  }
}

function isUnreachable(error: unknown): boolean {
  return error instanceof ReadModelUnavailableError && error.cause instanceof ClusterError;
}
