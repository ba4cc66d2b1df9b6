/**
 * Simulates which servers vote in JetStream, and which hold the streams of each partition. As in NATS, moving a stream takes
 * time, completes even if the target is down, and is carried out for any caller, even a deposed coordinator.
 */
import type { Runtime } from '@grevy/protocol';
import {
  DONE,
  placementTagsOf,
  waitingFor,
  type ClusterConfiguration,
  type PartitionConfiguration,
  type Progress,
  type StreamPlacement,
  type Voters,
} from '@grevy/scaling';
import type { SimulatedBrokers } from '../simulated-brokers.js';
import type { SimulatedProcess } from '../simulated-process.js';

const LONGEST_REQUEST_MS = 50;
const LONGEST_MOVE_MS = 1000;
const LONGEST_ELECTION_MS = 200;

export class SimulatedPlacement {
  readonly #voters: Set<number>;
  /** The brokers that hold each partition's streams. A new partition's streams are created where the configuration says. */
  readonly #streams = new Map<number, readonly number[]>();
  readonly #moving = new Set<number>();

  /** @param onError is called for a request that would put data at risk */
  constructor(
    private readonly brokers: SimulatedBrokers,
    private readonly runtime: Runtime,
    private readonly onError: (error: Error) => void,
  ) {
    const { configuration } = brokers;
    this.#voters = new Set(configuration.newest.brokers.map(({ id }) => id));
    this.#createStreams(configuration.newest);
    configuration.onStored((stored) => this.#createStreams(stored));
  }

  /** Returns the interfaces through which the coordinator in this process manages voters and streams. */
  connect(process: SimulatedProcess): { readonly voters: Voters; readonly streams: StreamPlacement } {
    const request = async (execute: () => Progress) => {
      await process.sleep(process.random() * LONGEST_REQUEST_MS);
      return execute();
    };
    return {
      voters: {
        add: ({ id }) => request(() => this.#addVoter(id)),
        remove: ({ id }, isForced) => request(() => this.#removeVoter(id, isForced)),
      },
      streams: { place: (partition) => request(() => this.#place(partition)) },
    };
  }

  /** How the servers differ from the configuration; undefined if they do not. */
  get difference(): string | undefined {
    const { brokers, partitions } = this.brokers.configuration.newest;
    const misplaced = partitions.find((partition) => !this.#isPlaced(partition));
    if (misplaced !== undefined) return `The streams of partition ${misplaced.id} are on other brokers.`;
    const ids = brokers.map(({ id }) => id);
    return isSameSet([...this.#voters], ids) ? undefined : `The voters are ${[...this.#voters].join()}.`;
  }

  #createStreams({ partitions }: ClusterConfiguration): void {
    for (const { id, state, placement } of partitions) {
      if (state === 'ACTIVE' && !this.#streams.has(id)) this.#streams.set(id, placement.brokerIds);
    }
  }

  #addVoter(brokerId: number): Progress {
    if (!this.brokers.isUp(brokerId)) return waitingFor(`the server of broker ${brokerId}`);
    this.#voters.add(brokerId);
    return DONE;
  }

  #removeVoter(brokerId: number, isForced: boolean): Progress {
    const { partitions } = this.brokers.configuration.newest;
    if (!isForced && partitions.some(({ id }) => this.#streams.get(id)?.includes(brokerId))) {
      this.onError(new Error(`Broker ${brokerId} was removed while it had a stream.`));
    }
    this.#voters.delete(brokerId);
    return DONE;
  }

  #place(partition: PartitionConfiguration): Progress {
    const { id, placement, state } = partition;
    const { configuration, streams } = this.brokers;
    if (state === 'BOOTSTRAPPING' || this.#isPlaced(partition)) return DONE;
    const carriesTag = (brokerId: number) =>
      this.#voters.has(brokerId) &&
      placementTagsOf(configuration.knownTo(brokerId), brokerId).includes(placement.tag);
    if (!placement.brokerIds.every(carriesTag)) return waitingFor(`servers with the tag ${placement.tag}`);
    if (!this.#moving.has(id)) {
      this.#moving.add(id);
      this.runtime.after(this.runtime.random() * LONGEST_MOVE_MS, () => {
        this.#moving.delete(id);
        this.#streams.set(id, placement.brokerIds);
        streams[id - 1]?.elect(this.runtime.random() * LONGEST_ELECTION_MS);
      });
    }
    return waitingFor(`the streams of partition ${id} to move`);
  }

  #isPlaced({ id, placement }: PartitionConfiguration): boolean {
    return !this.#moving.has(id) && isSameSet(this.#streams.get(id) ?? [], placement.brokerIds);
  }
}

function isSameSet(one: readonly number[], other: readonly number[]): boolean {
  return one.length === other.length && one.every((id) => other.includes(id));
}
