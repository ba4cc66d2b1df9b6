/**
 * One replica of a partition: it follows the log, and leads when the leader is gone.
 *
 * | role | ends when |
 * |---|---|
 * | follower | the leader is gone (leader-watch.ts): it tries to write the next mark |
 * | leader | another mark is on the log: its state holds what was never confirmed, so it begins anew as a follower |
 * | failed | never: its state or the log cannot be read |
 *
 * While its broker stands aside (full-disk.ts), it is a follower that reads nothing.
 */
import {
  LogError,
  type FollowedBatch,
  type HandOver,
  type LeaderInfo,
  type LogCursor,
  type LogWriter,
  type PartitionLog,
} from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import { LEAD_TIMEOUT_MS, UNAVAILABLE_PAUSE_MS } from '../limits.js';
import { LeaderWatch, type LeaderWatchSettings } from './leader-watch.js';
import type { Membership } from './membership.js';
import type { NodeBeat, PartitionBeat, ReplicaRole } from './node-beat.js';
import { Successors } from './successors.js';

/** The state of a partition as one that follows has it. */
export interface FollowingState {
  /** Behind what it reflects. */
  readonly cursor: LogCursor;
  apply(batch: FollowedBatch): void;
  /** Goes on as the leader. The state belongs to it, and is not used for following again. */
  lead(writer: LogWriter, at: LogCursor): LeadingState;
  /** Keeps on the disk what it has. Nothing is applied any more. */
  close?(): Promise<void>;
  /** Nobody needs it any more; it may have half of a batch. */
  abandon?(): Promise<void>;
}

export interface LeadingState {
  /** Resolves when an append was fenced; rejects when the partition has failed. */
  readonly fenced: Promise<void>;
  /** Takes no more commands; resolves when those it has are on the log, so that another replica may lead. */
  resign(): Promise<HandOver | undefined>;
  /** Resigns, and keeps its state for the next start. */
  close(): Promise<void>;
}

export interface ReplicatedPartitionOptions extends LeaderWatchSettings {
  readonly log: PartitionLog;
  readonly membership: Membership;
  readonly runtime: Runtime;
  /** The state of the newest checkpoint, or an empty one. */
  readonly load: () => Promise<FollowingState>;
  /** Position from which on this replica still has to read the log. */
  readonly neededPosition?: () => number;
  /** Whether it takes no commands for the time being. */
  readonly isUnhealthy?: () => boolean;
  readonly onRole?: (role: ReplicaRole, epoch: number) => void;
  /** Called once, when the replica has failed. */
  readonly onFailure: (error: unknown) => void;
}

export class ReplicatedPartition {
  readonly #options: ReplicatedPartitionOptions;
  readonly #closed = new AbortController();
  readonly #watch: LeaderWatch;
  readonly #stopBeats: readonly (() => void)[];
  readonly #running: Promise<void>;
  #role: ReplicaRole = 'follower';
  #epoch = 0;
  #entry = 0;
  #leading: LeadingState | undefined;
  /** Of the leader that has resigned last, which may be this one. */
  #handOver: HandOver | undefined;
  readonly #successors = new Successors();
  #outrun: () => void = () => undefined;
  #beginGivingWay: () => void = () => undefined;
  #givesWay = false;
  /** To be called when this replica may be able to lead earlier than it was known. */
  #news: () => void = () => undefined;

  constructor(options: ReplicatedPartitionOptions) {
    this.#options = options;
    const { membership, runtime, log } = options;
    this.#watch = new LeaderWatch(options, runtime.monotonicMs());
    this.#stopBeats = [
      membership.add(log.partitionId, () => this.#beat()),
      membership.onBeat((beat) => this.#heard(beat)),
      membership.whenEnded(
        () => this.#watch.leaderId,
        (nodeId) => {
          this.#watch.gone(nodeId, runtime.monotonicMs());
          this.#news();
        },
      ),
      membership.onRebalance(() => {
        // The preferred one has nobody to give way to.
        if (options.rank > 0) this.#askToGiveWay();
      }),
      membership.onStandAside(() => {
        if (membership.standsAside) this.#askToGiveWay();
        this.#news();
      }),
    ];
    this.#running = this.#run().catch((error: unknown) => {
      // It may have waited for something that is no longer wanted.
      if (this.#closed.signal.aborted) return;
      this.#become('failed');
      options.onFailure(error);
    });
  }

  get role(): ReplicaRole {
    return this.#role;
  }

  /** The highest one that it has heard of; its own while it leads. */
  get epoch(): number {
    return this.#epoch;
  }

  /** Resigns, so that another replica leads at once. */
  async close(): Promise<void> {
    this.#closed.abort();
    this.#news();
    await this.#running;
    // The next leader need not wait for the last checkpoint of this one.
    this.#handOver = await this.#leading?.resign();
    if (this.#role === 'leader') this.#become('resigned');
    await this.#leading?.close();
    for (const stop of this.#stopBeats) stop();
  }

  async #run(): Promise<void> {
    while (!this.#closed.signal.aborted) {
      if (this.#options.membership.standsAside) {
        await this.#whenTakingPart();
        continue;
      }
      const state = await this.#options.load();
      const leading = await this.#followUntilLeading(state).catch(async (error: unknown) => {
        await state.abandon?.();
        if (error instanceof LogError && error.code === 'TRIMMED') return 'too-late' as const;
        throw error;
      });
      if (leading === undefined) {
        await state.close?.();
        return;
      }
      // The log was let go before it has read it: it begins anew, with a snapshot.
      if (leading === 'too-late') continue;
      this.#leading = leading;
      this.#become('leader');
      await Promise.race([
        leading.fenced,
        this.#whenOutrun(),
        this.#whenGivingWay(),
        aborted(this.#closed.signal),
      ]);
      if (this.#closed.signal.aborted) return;
      if (this.#givesWay) await this.#giveWay(leading);
      await leading.close();
      this.#leading = undefined;
      this.#become('follower');
    }
  }

  /** Resolves when its broker takes part again, or it is closed. */
  async #whenTakingPart(): Promise<void> {
    while (this.#options.membership.standsAside && !this.#closed.signal.aborted) {
      await new Promise<void>((resolve) => {
        this.#news = resolve;
      });
    }
  }

  /** Another one leads a later epoch, so its mark is on the log. Who has nothing to append would not notice. */
  #whenOutrun(): Promise<void> {
    return new Promise((resolve) => {
      this.#outrun = resolve;
    });
  }

  /** Somebody wants the preferred replica to lead, or its broker stands aside, which it may have begun during the take-over. */
  #whenGivingWay(): Promise<void> {
    this.#givesWay = false;
    return new Promise((resolve) => {
      this.#beginGivingWay = resolve;
      if (this.#options.membership.standsAside) this.#askToGiveWay();
    });
  }

  #askToGiveWay(): void {
    if (this.#role !== 'leader') return;
    this.#givesWay = true;
    this.#beginGivingWay();
  }

  async #giveWay(leading: LeadingState): Promise<void> {
    const { membership, runtime } = this.#options;
    this.#handOver = await leading.resign();
    this.#become('resigned');
    const nowMs = runtime.monotonicMs();
    this.#watch.leads(membership.nodeId, this.#epoch, nowMs);
    this.#watch.resigned(membership.nodeId, this.#epoch, nowMs, false);
  }

  /** Undefined when the replica was closed. */
  async #followUntilLeading(state: FollowingState): Promise<LeadingState | undefined> {
    const { log, membership, runtime } = this.#options;
    const { nodeId, member, version } = membership;
    let lastEntry = 0;
    while (!this.#closed.signal.aborted) {
      await this.#follow(state, lastEntry);
      if (this.#closed.signal.aborted) return undefined;
      if (membership.standsAside) {
        await this.#whenTakingPart();
        continue;
      }
      const leadership = await log.lead(
        state.cursor,
        { nodeId, member, version },
        LEAD_TIMEOUT_MS,
        this.#handOver,
      );
      if (leadership.kind === 'leading') {
        this.#epoch = leadership.writer.epoch;
        this.#entry = leadership.at.entry;
        this.#watch.leads(nodeId, this.#epoch, runtime.monotonicMs());
        return state.lead(leadership.writer, leadership.at);
      }
      if (leadership.kind === 'behind') lastEntry = leadership.lastEntry;
      if (leadership.kind === 'unavailable') await pause(runtime, UNAVAILABLE_PAUSE_MS);
    }
    return undefined;
  }

  /** Follows up to an entry at least, and then for as long as somebody leads. */
  async #follow(state: FollowingState, lastEntry: number): Promise<void> {
    const end = new AbortController();
    const stop = () => end.abort();
    const isLevel = () => state.cursor.entry >= lastEntry;
    this.#closed.signal.addEventListener('abort', stop);
    void this.#endWithoutLeader(end, isLevel);
    try {
      for await (const batch of this.#options.log.follow(state.cursor, end.signal)) {
        const wasLevel = isLevel();
        state.apply(batch);
        this.#entry = batch.cursor.entry;
        this.#epoch = batch.epoch;
        const { leader } = batch;
        if (leader !== undefined) this.#marked(leader, batch.epoch);
        if (!wasLevel && isLevel()) this.#news();
      }
    } finally {
      end.abort();
      this.#news();
      this.#closed.signal.removeEventListener('abort', stop);
    }
  }

  /** Ends the following as soon as this replica may try to lead, or has to stand aside. */
  async #endWithoutLeader(end: AbortController, isLevel: () => boolean): Promise<void> {
    const { runtime, membership } = this.#options;
    while (!end.signal.aborted) {
      const waitMs = this.#watch.candidateAtMs - runtime.monotonicMs();
      if (membership.standsAside || (waitMs <= 0 && isLevel())) {
        end.abort();
        return;
      }
      const news = new Promise<void>((resolve) => {
        this.#news = resolve;
      });
      const timer = waitMs > 0 ? runtime.after(waitMs, this.#news) : undefined;
      await news;
      timer?.cancel();
    }
  }

  /** A mark of its own that it follows is one whose answer came too late: nobody leads. */
  #marked({ nodeId, member }: LeaderInfo, epoch: number): void {
    this.#leads(nodeId, epoch);
    if (member !== this.#options.membership.member) return;
    this.#watch.resigned(nodeId, epoch, this.#options.runtime.monotonicMs());
    this.#news();
  }

  #leads(nodeId: number, epoch: number): void {
    this.#watch.leads(nodeId, epoch, this.#options.runtime.monotonicMs());
  }

  #heard({ nodeId, partitions }: NodeBeat): void {
    const beat = partitions.find(({ partitionId }) => partitionId === this.#options.log.partitionId);
    if (beat === undefined) return;
    const { membership, runtime } = this.#options;
    const nowMs = runtime.monotonicMs();
    this.#successors.heard(nodeId, beat, nowMs);
    if (beat.role === 'follower') return;
    if (beat.role === 'leader') {
      this.#leads(nodeId, beat.epoch);
      if (beat.epoch > this.#epoch) this.#outrun();
      return;
    }
    const { epoch, finalEntry } = beat;
    if (finalEntry !== undefined) this.#handOver = { epoch, entry: finalEntry };
    const isNamed = beat.successor === undefined ? undefined : beat.successor === membership.nodeId;
    this.#watch.resigned(nodeId, beat.epoch, nowMs, isNamed);
    this.#news();
  }

  #become(role: ReplicaRole): void {
    this.#role = role;
    this.#options.onRole?.(role, this.#epoch);
    this.#options.membership.announce();
  }

  #beat(): PartitionBeat {
    const { log, neededPosition, isUnhealthy } = this.#options;
    // Who gives way leaves it to the order of the replicas.
    const isClosing = this.#role === 'resigned' && this.#closed.signal.aborted;
    const successor = isClosing ? this.#successors.best(this.#options.runtime.monotonicMs()) : undefined;
    const handOver = this.#role === 'resigned' ? this.#handOver : undefined;
    return {
      partitionId: log.partitionId,
      role: this.#role,
      epoch: this.#epoch,
      entry: this.#entry,
      ...(successor === undefined ? {} : { successor }),
      ...(handOver?.epoch === this.#epoch ? { finalEntry: handOver.entry } : {}),
      ...(neededPosition === undefined ? {} : { neededPosition: neededPosition() }),
      ...(isUnhealthy?.() === true ? { isUnhealthy: true } : {}),
    };
  }
}

function pause(runtime: Runtime, durationMs: number): Promise<void> {
  return new Promise((resolve) => {
    runtime.after(durationMs, resolve);
  });
}

function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener('abort', () => resolve(), { once: true });
  });
}
