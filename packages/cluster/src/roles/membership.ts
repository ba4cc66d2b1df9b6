/** Tells the other brokers how this one is, and hears how they are. */
import { LATEST_FEATURE_LEVEL, NO_BYTES, type Runtime, type Timer } from '@grevy/protocol';
import type { ClusterChannel } from '../cluster-channel.js';
import { BEAT_MS } from '../limits.js';
import { ClusterFeatureLevel } from './cluster-feature-level.js';
import {
  decodeBeat,
  encodeBeat,
  type BrokerIdentity,
  type NodeBeat,
  type PartitionBeat,
} from './node-beat.js';
import { ProcessWatch } from './process-watch.js';

/** Subject of the wish that the preferred replicas lead. */
const REBALANCE = 'rebalance';

/** Has every leader that is not the preferred one give way, wherever it is. */
export function rebalance(channel: ClusterChannel): void {
  channel.publish(REBALANCE, NO_BYTES);
}

export interface MembershipOptions extends BrokerIdentity {
  readonly channel: ClusterChannel;
  readonly runtime: Runtime;
  /** On a thread that has some of the partitions: it does not beat itself, but tells the thread that does. */
  readonly thread?: {
    /** Unique in the cluster: letters and digits. */
    readonly name: string;
    tell(partitions: readonly PartitionBeat[], isNews: boolean): void;
  };
}

export class Membership {
  readonly #options: MembershipOptions;
  readonly #partitions = new Map<number, () => PartitionBeat | undefined>();
  readonly #listeners = new Set<(beat: NodeBeat) => void>();
  readonly #standAsideListeners = new Set<() => void>();
  readonly #unsubscribe: () => void;
  readonly #processes: ProcessWatch;
  readonly #featureLevel: ClusterFeatureLevel;
  #timer: Timer | undefined;
  #standsAside = false;
  #isClosed = false;

  constructor(options: MembershipOptions) {
    this.#options = options;
    this.#featureLevel = new ClusterFeatureLevel(options.nodeId, options.shape.clusterSize);
    const { thread } = options;
    this.#processes = new ProcessWatch({
      ...options,
      ...(thread && { member: thread.name, onlyWatches: true }),
    });
    this.#unsubscribe = options.channel.subscribe('beat', ({ bytes }) => this.#heard(bytes));
    this.#beat();
  }

  get nodeId(): number {
    return this.#options.nodeId;
  }

  get member(): string {
    return this.#options.member;
  }

  get identity(): BrokerIdentity {
    const { nodeId, member, version, host, port, shape } = this.#options;
    return { nodeId, member, version, host, port, shape };
  }

  get version(): string {
    return this.#options.version;
  }

  /** The highest feature level that every broker can read. */
  get clusterFeatureLevel(): number {
    return this.#featureLevel.level;
  }

  /** Whether this broker leaves it to the others to lead. */
  get standsAside(): boolean {
    return this.#standsAside;
  }

  get leadsAny(): boolean {
    return this.#beats().some(({ role }) => role === 'leader');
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

  /** Adds a partition to the beats, as long as its state is known. @returns a function that takes it out */
  add(partitionId: number, state: () => PartitionBeat | undefined): () => void {
    this.#partitions.set(partitionId, state);
    return () => {
      this.#partitions.delete(partitionId);
      // The thread may end before its next beat.
      this.#options.thread?.tell(this.#beats(), false);
    };
  }

  /** Something has changed that the others wait for. */
  announce(): void {
    this.#tell(true);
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
    this.#tell(false);
    this.#timer = this.#options.runtime.after(BEAT_MS, () => this.#beat());
  }

  #tell(isNews: boolean): void {
    if (this.#isClosed) return;
    const { thread, channel, runtime } = this.#options;
    const partitions = this.#beats();
    if (thread !== undefined) {
      thread.tell(partitions, isNews);
      return;
    }
    const beat = { ...this.identity, wallMs: runtime.now(), featureLevel: LATEST_FEATURE_LEVEL, partitions };
    channel.publish('beat', encodeBeat(beat));
  }

  #beats(): readonly PartitionBeat[] {
    return [...this.#partitions.values()].map((state) => state()).filter((beat) => beat !== undefined);
  }

  #heard(bytes: Uint8Array): void {
    const beat = decodeBeat(bytes);
    if (beat === undefined || beat.nodeId === this.nodeId) return;
    this.#processes.heard(beat.nodeId);
    this.#featureLevel.announced(beat.nodeId, beat.featureLevel);
    for (const listener of this.#listeners) listener(beat);
  }
}
