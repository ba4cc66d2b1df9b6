/**
 * The broker's handle of a worker thread that runs some of its partitions (ADR 26).
 *
 * Invariants:
 *  1. Every command and every request gets a response, even if the thread crashes.
 *  2. The thread ends with its last partition.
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
  OpeningRequest,
  ReportedStatus,
  ToPartitionThread,
} from './thread-messages.js';
import { ThreadedPartition } from './threaded-partition.js';

/** Starts a thread that opens partitions with a `ServingThread`. */
export type StartWorker = (resourceLimits: ResourceLimits) => Worker;

const withLocalLogs: StartWorker = (resourceLimits) =>
  new Worker(new URL('./partition-thread-main.js', import.meta.url), { resourceLimits });

/** The dependencies that all partition threads of a broker share. */
export interface ThreadDependencies {
  readonly logger: BrokerLogger;
  readonly jobStreams: OpenJobStreams;
  readonly contextOf: (partitionId: number) => PartitionContext;
  readonly sendCommand: PartitionContext['sendCommand'];
}

export class PartitionThread {
  readonly #worker: Worker;
  readonly #bus: BusClient;
  /** The open partitions, by id. */
  readonly #partitions = new Map<number, ThreadedPartition>();
  readonly #requests = new Map<number, (answer: Answer) => void>();
  readonly #streams = new Map<number, JobStreamHandle>();
  readonly #stopListening: () => void;
  #lastRequestId = 0;
  #openingCount = 0;
  /** Why the thread has ended, if it has thrown. */
  #failure: unknown;
  /** Whether the thread is running. A failed partition on a running thread still exports and responds to requests. */
  #isRunning = true;

  constructor(
    private readonly dependencies: ThreadDependencies,
    limits: ResourceLimits,
    startWorker = withLocalLogs,
  ) {
    const worker = (this.#worker = startWorker(limits));
    const { jobStreams, sendCommand } = dependencies;
    this.#bus = new BusClient(threadChannel(worker), SYSTEM_RUNTIME, {
      jobsAvailable: (jobType, partitionId) =>
        this.#partitions.get(partitionId)?.context.jobsAvailable(jobType),
      onCommand: sendCommand,
      topologyChanged: () => undefined,
    });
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
    worker.on('error', (error) => this.#ended((this.#failure = error)));
    worker.once('exit', () => this.#ended(endedError([...this.#partitions.keys()])));
  }

  /** The number of partitions that are open or opening. */
  get partitionCount(): number {
    return this.#partitions.size + this.#openingCount;
  }

  get isInUse(): boolean {
    return this.#isRunning && this.partitionCount > 0;
  }

  /**
   * Opens a partition on this thread.
   * @throws Error with the thread's reason when the partition cannot be opened
   */
  async open(settings: PartitionSettings, cancelled: AbortSignal | undefined): Promise<PartitionPort> {
    const { partitionId } = settings;
    const cancel = () => void this.#ask(partitionId, { kind: 'cancel-opening' });
    this.#openingCount += 1;
    try {
      cancelled?.throwIfAborted();
      cancelled?.addEventListener('abort', cancel);
      const { opened } = await this.#ask(partitionId, { kind: 'open', settings });
      if (opened !== undefined) return this.#add(partitionId, opened);
      throw this.#failure instanceof Error ? this.#failure : endedError([partitionId]);
    } finally {
      cancelled?.removeEventListener('abort', cancel);
      this.#openingCount -= 1;
      if (this.partitionCount === 0) await this.#worker.terminate();
    }
  }

  #add(partitionId: number, status: ReportedStatus): PartitionPort {
    const link = {
      bus: this.#bus,
      ask: (request: PartitionRequest) => this.#ask(partitionId, request),
      close: () => this.#close(partitionId),
    };
    const context = this.dependencies.contextOf(partitionId);
    const partition = new ThreadedPartition(partitionId, context, link, status);
    this.#partitions.set(partitionId, partition);
    return partition;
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
      if (this.partitionCount === 0) await this.#worker.terminate();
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

  /** Resolves with an empty response if the thread has ended. */
  #ask(partitionId: number, request: PartitionRequest | OpeningRequest): Promise<Answer> {
    if (!this.#isRunning) return Promise.resolve({});
    const id = (this.#lastRequestId += 1);
    return new Promise((resolve, reject) => {
      this.#requests.set(id, (answer) => {
        if (answer.error === undefined) resolve(answer);
        else reject(new Error(answer.error));
      });
      this.#worker.postMessage({ kind: 'request', id, partitionId, request } satisfies ToPartitionThread);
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

function endedError(partitionIds: readonly number[]): Error {
  const ids = partitionIds.join(', ');
  return new Error(`The thread of partition${partitionIds.length > 1 ? 's' : ''} ${ids} has ended`);
}
