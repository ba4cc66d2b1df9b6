/** Tells the other brokers how this one is, and hears how they are. */
import { NO_BYTES, type Runtime, type Timer } from '@grevy/protocol';
import type { ClusterChannel } from '../cluster-channel.js';
import { BEAT_MS } from '../limits.js';
import { decodeBeat, encodeBeat, type NodeBeat, type PartitionBeat } from './node-beat.js';
import { ProcessWatch } from './process-watch.js';

/** Subject of the wish that the preferred replicas lead. */
const REBALANCE = 'rebalance';

/** Has every leader that is not the preferred one give way, wherever it is. */
export function rebalance(channel: ClusterChannel): void {
  channel.publish(REBALANCE, NO_BYTES);
}

export interface MembershipOptions extends Omit<NodeBeat, 'partitions' | 'wallMs'> {
  readonly channel: ClusterChannel;
  readonly runtime: Runtime;
}

export class Membership {
  readonly #options: MembershipOptions;
  readonly #partitions = new Map<number, () => PartitionBeat>();
  readonly #listeners = new Set<(beat: NodeBeat) => void>();
  readonly #standAsideListeners = new Set<() => void>();
  readonly #unsubscribe: () => void;
  readonly #processes: ProcessWatch;
  #timer: Timer | undefined;
  #standsAside = false;
  #isClosed = false;

  constructor(options: MembershipOptions) {
    this.#options = options;
    this.#processes = new ProcessWatch(options);
    this.#unsubscribe = options.channel.subscribe('beat', ({ bytes }) => this.#heard(bytes));
    this.#beat();
  }

  get nodeId(): number {
    return this.#options.nodeId;
  }

  get member(): string {
    return this.#options.member;
  }

  get version(): string {
    return this.#options.version;
  }

  /** Whether this broker leaves it to the others to lead. */
  get standsAside(): boolean {
    return this.#standsAside;
  }

  get leadsAny(): boolean {
    return [...this.#partitions.values()].some((state) => state().role === 'leader');
  }

  standAside(standsAside: boolean): void {
    this.#standsAside = standsAside;
    for (const listener of this.#standAsideListeners) listener();
  }

  /** Calls when `standsAside` has been set. */
  onStandAside(listener: () => void): () => void {
    this.#standAsideListeners.add(listener);
    return () => this.#standAsideListeners.delete(listener);
  }

  /** Adds a partition to the beats. @returns a function that takes it out */
  add(partitionId: number, state: () => PartitionBeat): () => void {
    this.#partitions.set(partitionId, state);
    return () => this.#partitions.delete(partitionId);
  }

  /** Something has changed that the others wait for. */
  announce(): void {
    if (!this.#isClosed) this.#options.channel.publish('beat', this.#encodeOwn());
  }

  /** Calls with the beats of other brokers. */
  onBeat(listener: (beat: NodeBeat) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Calls when leaders that are not the preferred ones are to give way. */
  onRebalance(listener: () => void): () => void {
    return this.#options.channel.subscribe(REBALANCE, listener);
  }

  /**
   * Calls when the process of a broker has ended, again and again while it is away.
   * @param nodeId the broker that matters at present
   */
  whenEnded(nodeId: () => number | undefined, ended: (nodeId: number) => void): () => void {
    return this.#processes.add(nodeId, ended);
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#processes.close();
    this.#unsubscribe();
  }

  #beat(): void {
    this.announce();
    this.#timer = this.#options.runtime.after(BEAT_MS, () => this.#beat());
  }

  #encodeOwn(): Uint8Array {
    const { nodeId, member, version, host, port, shape, runtime } = this.#options;
    const partitions = [...this.#partitions.values()].map((state) => state());
    const wallMs = runtime.now();
    return encodeBeat({ nodeId, member, version, host, port, wallMs, shape, partitions });
  }

  #heard(bytes: Uint8Array): void {
    const beat = decodeBeat(bytes);
    if (beat === undefined || beat.nodeId === this.nodeId) return;
    this.#processes.heard(beat.nodeId);
    for (const listener of this.#listeners) listener(beat);
  }
}
