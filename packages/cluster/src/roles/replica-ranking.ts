/**
 * Ranks this replica against the others of its partition, by disk latency and then by working links (ADR 35). The class is pure:
 * the caller passes in the heartbeats and the time.
 *
 * Invariant: only a lasting difference counts. So a fault that all replicas share moves no leadership.
 */
import { SLOW_SYNC_MS } from '@grevy/broker';
import {
  GONE_AFTER_MS,
  OUTRANK_AFTER_MS,
  OUTRANKED_DELAY_MS,
  SLOWER_DISK_FACTOR,
  SYNCS_PER_FAILOVER,
} from '../limits.js';
import { couldLead } from './could-lead.js';
import type { Fitness, NodeHeartbeat, PartitionHeartbeat, Pauses } from './node-heartbeat.js';
import type { ReplicaSet } from './replica-set.js';

/** How another replica compares with this replica. */
type Difference = 'a faster disk' | 'more working links' | 'a slower disk' | 'fewer working links' | 'none';

interface Peer {
  readonly nodeId: number;
  readonly replica: PartitionHeartbeat;
  readonly fitness: Fitness | undefined;
  readonly difference: Difference;
  readonly sinceMs: number;
  readonly heardMs: number;
}

export class ReplicaRanking {
  readonly #peers = new Map<number, Peer>();

  constructor(
    private readonly replicas: Pick<ReplicaSet, 'nodeId' | 'electable'>,
    private readonly own: { readonly fitness: Fitness | undefined },
  ) {}

  heard(
    { nodeId, fitness }: Pick<NodeHeartbeat, 'nodeId' | 'fitness'>,
    replica: PartitionHeartbeat,
    nowMs: number,
  ): void {
    const difference = differenceOf(fitness, this.own.fitness);
    const last = this.#present(nowMs).find((peer) => peer.nodeId === nodeId);
    const sinceMs = last?.difference === difference ? last.sinceMs : nowMs;
    this.#peers.set(nodeId, { nodeId, replica, fitness, difference, sinceMs, heardMs: nowMs });
  }

  /** Whether this replica outranks the replica on the given broker. */
  outranks(nodeId: number): boolean {
    const peer = this.#peers.get(nodeId);
    return peer !== undefined && has(peer, 'a slower disk', 'fewer working links');
  }

  /**
   * Returns the reason why the leader should step down, or undefined unless a replica that outranks the leader could take over at
   * once.
   */
  reasonToStepDown(pauses: Pauses, nowMs: number): string | undefined {
    const peer = this.#fitterFollowers(nowMs).find(({ replica }) => couldLead(replica, pauses));
    return peer && `broker ${peer.nodeId} has ${peer.difference}`;
  }

  /** How much longer than usual this replica waits before it tries to lead. */
  candidacyDelayMs(leaderId: number | undefined, nowMs: number): number {
    const heard = this.#present(nowMs).filter(({ heardMs }) => nowMs - heardMs < GONE_AFTER_MS);
    const leader = heard.find(({ nodeId }) => nodeId === leaderId);
    // If this replica no longer hears the leader but another replica still follows it, only the link between this replica and the
    // leader has failed. As with Raft's pre-vote, this replica then does not try to take over.
    const isCutOff =
      leaderId !== this.replicas.nodeId &&
      leader === undefined &&
      heard.some(({ replica }) => replica.role === 'follower' && replica.isCaughtUp === true);
    if (isCutOff) return Infinity;
    // A newly elected leader reports itself as a follower until it has fenced the previous leader, which takes long on slow
    // disks. This delay gives it time to finish. Otherwise the candidates would depose each other forever.
    const syncMs = Math.min(leader?.fitness?.syncMs ?? 0, this.own.fitness?.syncMs ?? 0);
    if (leader?.replica.role === 'follower' && syncMs >= SLOW_SYNC_MS) return SYNCS_PER_FAILOVER * syncMs;
    return this.#fitterFollowers(nowMs).length > 0 ? OUTRANKED_DELAY_MS : 0;
  }

  /**
   * Returns whether this machine's NATS server should lead the log's stream. It should not if another replica has a faster disk,
   * or can reach a server that this machine cannot reach. Such a server would not hear from the stream's leader, and would start
   * an election.
   */
  mayLeadStream(nowMs: number): boolean {
    const isLinked = (member: string) => this.own.fitness?.links.includes(member) === true;
    return this.#present(nowMs).every(
      ({ difference, fitness }) => difference !== 'a faster disk' && fitness?.links.every(isLinked) !== false,
    );
  }

  /**
   * Returns whether this broker should take over the NATS leadership of the partition's streams. It should if another replica has
   * a slow disk, and this replica is the partition's leader or will be the next one.
   */
  shouldClaimStreams(leaderId: number | undefined, nowMs: number): boolean {
    const { nodeId, electable } = this.replicas;
    const present = this.#present(nowMs);
    if (!present.some((peer) => has(peer, 'a slower disk')) || !this.mayLeadStream(nowMs)) return false;
    const fit = electable.filter(
      (id) => id === nodeId || present.some((peer) => peer.nodeId === id && peer.difference === 'none'),
    );
    return (fit.find((id) => id === leaderId) ?? fit[0]) === nodeId;
  }

  #fitterFollowers(nowMs: number): readonly Peer[] {
    return this.#present(nowMs)
      .filter((peer) => has(peer, 'a faster disk', 'more working links'))
      .filter(({ replica }) => replica.role === 'follower' && replica.isBlocked !== true)
      .filter(({ nodeId }) => this.replicas.electable.includes(nodeId));
  }

  #present(nowMs: number): readonly Peer[] {
    return [...this.#peers.values()].filter(({ heardMs }) => nowMs - heardMs < OUTRANK_AFTER_MS);
  }
}

function has({ difference, sinceMs, heardMs }: Peer, ...differences: readonly Difference[]): boolean {
  return differences.includes(difference) && heardMs - sinceMs >= OUTRANK_AFTER_MS;
}

function differenceOf(other: Fitness | undefined, own: Fitness | undefined): Difference {
  if (other === undefined || own === undefined) return 'none';
  if (isSlower(own, other)) return 'a faster disk';
  if (isSlower(other, own)) return 'a slower disk';
  if (other.links.length === own.links.length) return 'none';
  return other.links.length > own.links.length ? 'more working links' : 'fewer working links';
}

function isSlower(one: Fitness, other: Fitness): boolean {
  return one.syncMs >= Math.max(SLOW_SYNC_MS, SLOWER_DISK_FACTOR * other.syncMs);
}
