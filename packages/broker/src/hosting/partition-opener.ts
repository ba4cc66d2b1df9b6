/**
 * Opens partitions on the right thread. A single partition shares the broker's thread, and several are assigned to worker threads
 * (ADR 26). The partition's code is the same in both cases.
 */
import { availableParallelism } from 'node:os';
import type { Runtime } from '@grevy/protocol';
import { allOrClosed } from '../partition/all-or-closed.js';
import { openLocalPartition } from '../local-replica/local-replica.js';
import type { PartitionPort } from '../partition/partition-port.js';
import type { PartitionSettings } from '../partition/partition-settings.js';
import type { BrokerCluster } from '../replicas/broker-cluster.js';
import type { StartWorker, ThreadDependencies } from '../threads/partition-thread.js';
import { ThreadPool, usualThreads } from '../threads/thread-pool.js';

export interface PartitionOpenerOptions extends ThreadDependencies {
  readonly threads: boolean | undefined;
  readonly maxThreads: number | undefined;
  readonly cluster: BrokerCluster | undefined;
  readonly runtime: Runtime;
}

export class PartitionOpener {
  readonly #pool: ThreadPool;

  constructor(private readonly options: PartitionOpenerOptions) {
    const isReplicated = options.cluster?.openPartition !== undefined;
    this.#pool = new ThreadPool(
      options.maxThreads ?? usualThreads(availableParallelism(), isReplicated),
      options,
    );
  }

  /**
   * Opens the given partitions. If one of them fails to open, all are closed again and its error is thrown.
   * @param hostedCount the number of the broker's partitions, including the given ones
   * @param cancelled ends a wait for other brokers
   */
  open(
    partitions: readonly PartitionSettings[],
    hostedCount: number,
    cancelled?: AbortSignal,
  ): Promise<readonly PartitionPort[]> {
    const { threads = hostedCount > 1, cluster, contextOf, runtime } = this.options;
    const onThreads = (startWorker?: StartWorker) =>
      allOrClosed(partitions.map((each) => this.#pool.open(each, { hostedCount, startWorker, cancelled })));
    if (threads && this.#pool.maxThreads > 0 && partitions.length > 0) {
      if (cluster?.openPartition === undefined) return onThreads();
      const partitionIds = partitions.map(({ partitionId }) => partitionId);
      if (cluster.openOnThreads !== undefined)
        return cluster.openOnThreads(partitionIds, onThreads, cancelled);
    }
    const open = cluster?.openPartition ?? openLocalPartition;
    const onProgress = cluster?.onProgress;
    return allOrClosed<PartitionPort>(
      partitions.map(async (each) =>
        open(each, { ...contextOf(each.partitionId), cancelled, onProgress }, runtime),
      ),
    );
  }
}
