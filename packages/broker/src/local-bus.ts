/**
 * The bus between gateways and the partitions of a broker. A gateway in this thread calls it directly, and others use channels.
 *
 * Invariants:
 *  1. Every request is answered once: with its outcome, with a failure of the partition, or with TIMEOUT.
 *  2. A request that timed out keeps nothing in memory.
 *  3. The topology is the same object until it changes.
 */
import {
  PassedRequests,
  type Bus,
  type Channel,
  type ClusterTopology,
  type CommandFailureCode,
  type CommandOutcome,
  type CommandRequest,
  type CommandTarget,
  type JobStreamHandle,
  type JobStreamSpec,
  type PushedJob,
  type Respond,
  type Runtime,
  type ValueType,
} from '@grevy/protocol';
import { sendWithin, serveBus } from '@grevy/runtime';
import type { OpenJobStreams } from './open-job-streams.js';
import type { PartitionPort } from './partition/partition-port.js';

type JobsAvailableListener = (jobType: string, partitionId: number) => void;

export interface LocalBusOptions {
  readonly runtime: Runtime;
  readonly jobStreams: OpenJobStreams;
  /** The topology as it is now. */
  topology(): ClusterTopology | undefined;
  /** Accepts a command that a partition on another broker has sent. The command gets no response. */
  post(command: CommandRequest): void;
}

export class LocalBus implements Bus, CommandTarget {
  readonly #partitions = new Map<number, PartitionPort>();
  readonly #topologyListeners = new Set<() => void>();
  readonly #jobsAvailableListeners = new Set<JobsAvailableListener>();
  #topology: ClusterTopology | undefined;
  #publishedTopology: string | undefined;
  readonly #requests = new PassedRequests();
  #isClosed = false;

  constructor(private readonly options: LocalBusOptions) {}

  addPartition(partition: PartitionPort): void {
    this.#partitions.set(partition.partitionId, partition);
    this.topologyChanged();
  }

  removePartition(partitionId: number): void {
    this.#partitions.delete(partitionId);
    this.topologyChanged();
  }

  partition(partitionId: number): PartitionPort | undefined {
    return this.#partitions.get(partitionId);
  }

  /** Publishes the topology if it has changed. */
  topologyChanged(): void {
    const topology = this.options.topology();
    const serialized = JSON.stringify(topology);
    if (serialized === this.#publishedTopology) return;
    this.#publishedTopology = serialized;
    this.#topology = topology;
    for (const listener of this.#topologyListeners) listener();
  }

  jobsAvailable(jobType: string, partitionId: number): void {
    for (const listener of this.#jobsAvailableListeners) listener(jobType, partitionId);
  }

  topology(): ClusterTopology | undefined {
    return this.#topology;
  }

  onTopologyChange(listener: () => void): () => void {
    this.#topologyListeners.add(listener);
    return () => this.#topologyListeners.delete(listener);
  }

  onJobsAvailable(listener: JobsAvailableListener): () => void {
    this.#jobsAvailableListeners.add(listener);
    return () => this.#jobsAvailableListeners.delete(listener);
  }

  send<V extends ValueType>(request: CommandRequest<V>, timeoutMs: number): Promise<CommandOutcome> {
    return sendWithin(this, request, timeoutMs, this.options.runtime);
  }

  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): number | undefined {
    const { partitionId } = request;
    if (this.#isClosed) return refuse(respond, 'NOT_SENT', 'The broker is shutting down.');
    const partition = this.#partitions.get(partitionId);
    if (partition === undefined) {
      const message = `Partition ${partitionId} is not led by this broker.`;
      return refuse(respond, 'PARTITION_LEADER_MISMATCH', message);
    }
    return this.#requests.pass(partition, request, respond);
  }

  forget(requestId: number): void {
    this.#requests.forget(requestId);
  }

  /** Offers the bus to a gateway or broker at the other end of a channel, until that closes. */
  serve(channel: Channel): void {
    serveBus(this, channel, this.options.runtime, {
      epochOf: (partitionId) => this.#partitions.get(partitionId)?.epoch,
      post: (command) => this.options.post(command),
    });
  }

  openJobStream(spec: JobStreamSpec, push: (job: PushedJob) => Promise<boolean>): JobStreamHandle {
    return this.options.jobStreams.open(spec, push);
  }

  /** Refuses new commands. Earlier commands still get their responses. */
  close(): void {
    this.#isClosed = true;
  }
}

function refuse(respond: Respond, code: CommandFailureCode, message: string): undefined {
  respond({ kind: 'failed', code, message });
}
