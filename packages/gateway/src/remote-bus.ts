/**
 * The bus of a gateway that runs apart from its broker. It reaches the broker over a channel to another thread, process or
 * machine.
 * Invariant: the topology is the same object until it changes. It is undefined before the broker has sent it, and after the
 * channel has closed.
 */
import {
  type Bus,
  BusClient,
  type Channel,
  type ClusterTopology,
  type CommandOutcome,
  type CommandRequest,
  type JobStreamHandle,
  type JobStreamSpec,
  type PushedJob,
  type Runtime,
  type ValueType,
} from '@grevy/protocol';
import { sendWithin } from '@grevy/runtime';

type JobsAvailableListener = (jobType: string, partitionId: number) => void;

export class RemoteBus implements Bus {
  readonly #broker: BusClient;
  readonly #topologyListeners = new Set<() => void>();
  readonly #jobsAvailableListeners = new Set<JobsAvailableListener>();
  #topology: ClusterTopology | undefined;

  constructor(
    channel: Channel,
    private readonly runtime: Pick<Runtime, 'after' | 'defer'>,
  ) {
    this.#broker = new BusClient(channel, runtime, {
      jobsAvailable: (jobType, partitionId) => {
        for (const listener of this.#jobsAvailableListeners) listener(jobType, partitionId);
      },
      topologyChanged: (topology) => this.#topologyIs(topology),
      // Commands between partitions never pass through a gateway.
      onCommand: () => undefined,
    });
    channel.onClosed(() => this.#topologyIs(undefined));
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
    return sendWithin(this.#broker, request, timeoutMs, this.runtime);
  }

  openJobStream(spec: JobStreamSpec, push: (job: PushedJob) => Promise<boolean>): JobStreamHandle {
    return this.#broker.openJobStream(spec, push);
  }

  #topologyIs(topology: ClusterTopology | undefined): void {
    this.#topology = topology;
    for (const listener of this.#topologyListeners) listener();
  }
}
