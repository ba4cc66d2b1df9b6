/** Tells a leader whether the other replicas are downloading a snapshot, and whether their disks have space for a new one. */
import { InsufficientSpaceError } from '@grevy/broker';
import type { Runtime } from '@grevy/protocol';
import { GONE_AFTER_MS, TRANSFER_SILENCE_MS } from '../limits.js';
import type { NodeHeartbeat, PartitionHeartbeat } from '../roles/node-heartbeat.js';

/**
 * Whether a replica has begun to receive a snapshot. A download delays new snapshots and log compaction, so it counts only once
 * bytes have arrived. A replica that cannot begin, for example for lack of space, then delays nothing.
 */
export function isDownloading({ role, transfer }: PartitionHeartbeat): boolean {
  return role === 'follower' && transfer !== undefined && transfer.doneBytes > 0;
}

export class SnapshotPeers {
  /**
   * The time at which each broker last reported a snapshot download, by node ID. The download still counts as running for a while
   * after that, because a broker that restarts resumes it.
   */
  readonly #downloadsMs = new Map<number, number>();
  readonly #disks = new Map<number, Pick<NodeHeartbeat, 'disk'> & { readonly heardMs: number }>();

  constructor(
    private readonly partitionId: number,
    private readonly runtime: Pick<Runtime, 'monotonicMs'>,
  ) {}

  heard({ nodeId, partitions, disk }: NodeHeartbeat): void {
    const replica = partitions.find(({ partitionId }) => partitionId === this.partitionId);
    if (replica === undefined) return;
    const heardMs = this.runtime.monotonicMs();
    this.#disks.set(nodeId, { disk, heardMs });
    if (isDownloading(replica)) this.#downloadsMs.set(nodeId, heardMs);
    else if (replica.isCaughtUp === true) this.#downloadsMs.delete(nodeId);
  }

  get areDownloading(): boolean {
    return this.runtime.monotonicMs() - Math.max(...this.#downloadsMs.values()) < TRANSFER_SILENCE_MS;
  }

  /**
   * Checks that the other replicas have disk space for a snapshot. A broker that is already below its free space threshold is
   * ignored. Otherwise it would block snapshots, and thus log compaction, until the other brokers' disks were full too.
   * @throws {InsufficientSpaceError} if a broker lacks the space
   */
  requireSpace(bytes: number): void {
    for (const [nodeId, { disk, heardMs }] of this.#disks) {
      if (disk === undefined || this.runtime.monotonicMs() - heardMs >= GONE_AFTER_MS) continue;
      const { freeBytes, reservedBytes } = disk;
      const missingBytes = bytes + reservedBytes - freeBytes;
      if (missingBytes <= 0 || freeBytes < reservedBytes) continue;
      const directory = `the data directory of broker ${nodeId}`;
      throw new InsufficientSpaceError(
        { directory, bytes, reservedBytes, purpose: 'a snapshot' },
        missingBytes,
      );
    }
  }
}
