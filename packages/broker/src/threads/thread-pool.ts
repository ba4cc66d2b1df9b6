/** Assigns the partitions of a broker to threads (ADR 26). */
import type { PartitionPort } from '../partition/partition-port.js';
import type { PartitionSettings } from '../partition/partition-settings.js';
import { PartitionThread, type StartWorker, type ThreadDependencies } from './partition-thread.js';
import { limitsOfThreadFor } from './young-generation.js';

/**
 * Returns the default number of partition threads: one per core, leaving one core for the gateway. With replication,
 * `nats-server` needs a core too, so on two cores the partitions stay on the broker's thread (ADR 26).
 */
export function usualThreads(cores: number, isReplicated: boolean): number {
  const others = Math.ceil(cores) - 1;
  if (isReplicated) return others > 1 ? others : 0;
  return Math.max(1, others);
}

export interface ThreadAssignment {
  /** The number of the broker's partitions, including the partition that is being opened. */
  readonly hostedCount: number;
  /** Starts the worker thread. The default thread runs partitions whose logs are on the local disk. */
  readonly startWorker: StartWorker | undefined;
  readonly cancelled: AbortSignal | undefined;
}

export class ThreadPool {
  #threads: readonly PartitionThread[] = [];

  constructor(
    readonly maxThreads: number,
    private readonly dependencies: ThreadDependencies,
  ) {}

  /** Opens a partition on a new thread while `maxThreads` allows it, and otherwise on the thread with the fewest partitions. */
  open(settings: PartitionSettings, assignment: ThreadAssignment): Promise<PartitionPort> {
    this.#threads = this.#threads.filter(({ isInUse }) => isInUse);
    const thread =
      this.#threads.length < this.maxThreads
        ? this.#start(assignment)
        : this.#threads.reduce((least, each) => (each.partitionCount < least.partitionCount ? each : least));
    return thread.open(settings, assignment.cancelled);
  }

  #start({ hostedCount, startWorker }: ThreadAssignment): PartitionThread {
    const limits = limitsOfThreadFor(Math.max(1, Math.ceil(hostedCount / this.maxThreads)));
    const thread = new PartitionThread(this.dependencies, limits, startWorker);
    this.#threads = [...this.#threads, thread];
    return thread;
  }
}
