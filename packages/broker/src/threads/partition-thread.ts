/**
 * A thread with some of the partitions, as the broker sees it (ADR 26).
 *
 * Invariant: whatever becomes of the thread, every command and every request is answered.
 */
import { Worker, type ResourceLimits } from 'node:worker_threads';
import { BusClient, type JobStreamHandle } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { BrokerLogger } from '../broker-logger.js';
import type { OpenJobStreams } from '../open-job-streams.js';
import type { PartitionContext } from '../partition/partition-context.js';
import type { PartitionPort } from '../partition/partition-port.js';
import type { PartitionSettings } from '../partition/partition-settings.js';
import { threadChannel } from './thread-channel.js';
import type {
  Answer,
  FromPartitionThread,
  PartitionRequest,
  Statuses,
  ToPartitionThread,
} from './thread-messages.js';
import { ThreadedPartition } from './threaded-partition.js';
import { limitsOfThreadFor } from './young-generation.js';

/** Starts a thread that opens partitions with a `ServingThread`. */
export type StartWorker = (
  partitions: readonly PartitionSettings[],
  resourceLimits: ResourceLimits,
) => Worker;

const withLocalLogs: StartWorker = (workerData, resourceLimits) =>
  new Worker(new URL('./partition-thread-main.js', import.meta.url), { workerData, resourceLimits });

/** What the threads of a broker have in common. */
export interface ThreadDependencies {
  /** By default, the logs of the partitions are on this disk. */
  readonly startWorker?: StartWorker | undefined;
  readonly logger: BrokerLogger;
  readonly jobStreams: OpenJobStreams;
  contextOf(partitionId: number): PartitionContext;
  readonly sendCommand: PartitionContext['sendCommand'];
}

export class PartitionThread {
  readonly #bus: BusClient;
  /** Those that have not been closed. */
  readonly #partitions = new Map<number, ThreadedPartition>();
  readonly #requests = new Map<number, (answer: Answer) => void>();
  readonly #streams = new Map<number, JobStreamHandle>();
  readonly #stopListening: () => void;
  #lastRequestId = 0;
  /** Of the thread, not of a partition: one that has failed still exports, and can be asked. */
  #isRunning = true;

  /** @throws Error with the thread's reason when one of the partitions cannot be opened */
  static async start(
    partitions: readonly PartitionSettings[],
    dependencies: ThreadDependencies,
  ): Promise<PartitionThread> {
    const { startWorker = withLocalLogs } = dependencies;
    const worker = startWorker(partitions, limitsOfThreadFor(partitions.length));
    try {
      const statuses = await opened(worker, partitions, dependencies.logger);
      return new PartitionThread(worker, partitions, statuses, dependencies);
    } catch (error) {
      await worker.terminate();
      throw error;
    }
  }

  private constructor(
    private readonly worker: Worker,
    partitions: readonly PartitionSettings[],
    statuses: Statuses,
    private readonly dependencies: ThreadDependencies,
  ) {
    const { jobStreams, sendCommand } = dependencies;
    this.#bus = new BusClient(threadChannel(worker), SYSTEM_RUNTIME, {
      jobsAvailable: (jobType, partitionId) =>
        this.#partitions.get(partitionId)?.context.jobsAvailable(jobType),
      onCommand: sendCommand,
      topologyChanged: () => undefined,
    });
    for (const { partitionId } of partitions) this.#add(partitionId, statuses);
    this.#stopListening = jobStreams.listen({
      opened: ({ streamId, push: _push, ...spec }) => {
        const push = ({ key, job }: Parameters<typeof _push>[0]) => jobStreams.push({ streamId, key, job });
        this.#streams.set(streamId, this.#bus.openJobStream(spec, push));
      },
      closed: (streamId) => {
        this.#streams.get(streamId)?.close();
        this.#streams.delete(streamId);
      },
    });
    worker.on('message', (message: FromPartitionThread | Uint8Array) => {
      if (!(message instanceof Uint8Array)) this.#receive(message);
    });
    worker.on('error', (error) => this.#ended(error));
    worker.once('exit', () => this.#ended(endedError(partitions)));
  }

  get partitions(): readonly PartitionPort[] {
    return [...this.#partitions.values()];
  }

  async close(): Promise<void> {
    await Promise.all(this.partitions.map((partition) => partition.close()));
  }

  #add(partitionId: number, statuses: Statuses): void {
    const status = statuses.get(partitionId);
    if (status === undefined) throw new Error(`The thread has not opened partition ${partitionId}`);
    const link = {
      bus: this.#bus,
      ask: (request: PartitionRequest) => this.#ask(partitionId, request),
      close: () => this.#close(partitionId),
    };
    const context = this.dependencies.contextOf(partitionId);
    this.#partitions.set(partitionId, new ThreadedPartition(partitionId, context, link, status));
  }

  async #close(partitionId: number): Promise<void> {
    const partition = this.#partitions.get(partitionId);
    if (partition === undefined) return;
    this.#bus.flush();
    try {
      await this.#ask(partitionId, { kind: 'close' });
    } finally {
      this.#partitions.delete(partitionId);
      partition.ended();
      if (this.#partitions.size === 0) await this.worker.terminate();
    }
  }

  #receive(message: FromPartitionThread): void {
    switch (message.kind) {
      case 'status':
        for (const [partitionId, status] of message.statuses) {
          this.#partitions.get(partitionId)?.statusIs(status);
        }
        return;
      case 'log':
        this.dependencies.logger[message.level](message.fields, message.message);
        return;
      case 'answer':
        this.#requests.get(message.id)?.(message);
        this.#requests.delete(message.id);
        return;
      default:
    }
  }

  /** A thread that has ended has nothing to do and nothing to tell. */
  #ask(partitionId: number, request: PartitionRequest): Promise<Answer> {
    if (!this.#isRunning) return Promise.resolve({});
    const id = (this.#lastRequestId += 1);
    return new Promise((resolve, reject) => {
      this.#requests.set(id, (answer) => {
        if (answer.error === undefined) resolve(answer);
        else reject(new Error(answer.error));
      });
      this.worker.postMessage({ kind: 'request', id, partitionId, request } satisfies ToPartitionThread);
    });
  }

  #ended(error: unknown): void {
    if (!this.#isRunning) return;
    this.#isRunning = false;
    this.#stopListening();
    for (const answer of this.#requests.values()) answer({});
    this.#requests.clear();
    for (const [partitionId, partition] of this.#partitions) {
      this.dependencies.logger.error({ error, partitionId }, 'The thread of the partition has failed');
      partition.ended();
    }
  }
}

/** The first status of each partition, once all are open. */
function opened(
  worker: Worker,
  partitions: readonly PartitionSettings[],
  logger: BrokerLogger,
): Promise<Statuses> {
  return new Promise<Statuses>((resolve, reject) => {
    const listen = (message: FromPartitionThread): void => {
      if (message.kind === 'log') logger[message.level](message.fields, message.message);
      else if (message.kind === 'opened') resolve(message.statuses);
      else if (message.kind === 'open-failed') reject(new Error(message.message));
      if (message.kind === 'opened' || message.kind === 'open-failed') worker.off('message', listen);
    };
    worker.on('message', listen);
    worker.once('error', reject);
    worker.once('exit', () => reject(endedError(partitions)));
  });
}

function endedError(partitions: readonly PartitionSettings[]): Error {
  const ids = partitions.map(({ partitionId }) => partitionId).join(', ');
  return new Error(`The thread of partition${partitions.length > 1 ? 's' : ''} ${ids} has ended`);
}
