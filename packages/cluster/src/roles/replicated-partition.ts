/**
 * One replica of a partition: it follows the log, and leads when the leader is gone.
 *
 * | role | ends when |
 * |---|---|
 * | follower | the leader is gone (leader-failure-detector.ts): it tries to write the next initial entry |
 * | leader | another initial entry is on the log: the state may have unconfirmed changes, so it restarts as a follower |
 * | | its log is silent, or another replica outranks it (replica-ranking.ts): it steps down |
 * | failed | never: its state or the log cannot be read |
 *
 * A replica that the configuration lists as joining follows but never tries to lead. While it is leaving, or its broker is
 * ineligible to lead (full-disk.ts), it steps down and is a follower that reads nothing.
 */
import {
  LogError,
  type LeadershipTransfer,
  type LeaderInfo,
  type LogWriter,
  type PartitionLog,
} from '@grevy/log';
import { invariant, InvariantError, type Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';
import {
  HEARTBEAT_MS,
  LEAD_TIMEOUT_MS,
  MAX_UNFETCHED_RECORDS,
  STREAM_CLAIM_PERIOD_MS,
  UNAVAILABLE_PAUSE_MS,
} from '../limits.js';
import { AutoRebalance } from './auto-rebalance.js';
import { FetchSchedule } from './fetch-schedule.js';
import { FollowerLag } from './follower-lag.js';
import { InheritedPauses, type PausableReplica } from './inherited-pauses.js';
import { LeaderFailureDetector, type LeaderFailureDetectorSettings } from './leader-failure-detector.js';
import type { LeadershipSettings } from './leadership-settings.js';
import type { Membership } from './membership.js';
import type { NodeHeartbeat, PartitionHeartbeat, ReplicaRole } from './node-heartbeat.js';
import { PreferredLeader } from './preferred-leader.js';
import { readProbes, type ReplicaProbes } from './replica-probes.js';
import { ReplicaRanking } from './replica-ranking.js';
import type { ReplicaSet } from './replica-set.js';
import type { FollowingState, LeadingState } from './role-states.js';
import { Successors } from './successors.js';

export interface ReplicatedPartitionOptions
  extends LeaderFailureDetectorSettings, LeadershipSettings, ReplicaProbes {
  readonly log: PartitionLog;
  readonly membership: Membership;
  readonly replicas: ReplicaSet;
  readonly runtime: Runtime;
  /** Loads the state of the newest checkpoint, or an empty state if there is none. */
  readonly load: () => Promise<FollowingState>;
  /** Moves the leaders of the partition's streams to this machine. */
  readonly claimStreams?: () => void;
  /** Called when the leader steps down because of a fault. */
  readonly onStepDown?: (reason: string) => void;
  /** Reads and changes the replica's pause state; undefined if the replica cannot be paused. */
  readonly pausable?: PausableReplica;
  readonly onRole?: (role: ReplicaRole, epoch: number) => void;
  /** Called once, when the replica has failed. */
  readonly onFailure: (error: unknown) => void;
}

export class ReplicatedPartition {
  readonly #options: ReplicatedPartitionOptions;
  readonly #closed = new AbortController();
  readonly #failureDetector: LeaderFailureDetector;
  readonly #stopHeartbeats: readonly (() => void)[];
  readonly #running: Promise<void>;
  #role: ReplicaRole = 'follower';
  #epoch = 0;
  #entry = 0;
  #position = 0;
  #leading: LeadingState | undefined;
  /** The log's writer; set only while this replica leads. */
  #writer: LogWriter | undefined;
  /** The leadership transfer that the last leader, which may be this replica, announced when it stepped down. */
  #leadershipTransfer: LeadershipTransfer | undefined;
  readonly #successors = new Successors();
  readonly #lag = new FollowerLag();
  /** Set only while this replica reads the log as a follower. */
  #fetches: FetchSchedule | undefined;
  readonly #ranking: ReplicaRanking;
  #claimedStreamsMs = -Infinity;
  readonly #preferredLeader: PreferredLeader;
  readonly #autoRebalance: AutoRebalance | undefined;
  readonly #inheritedPauses: InheritedPauses | undefined;
  #outrun: () => void = () => undefined;
  #beginGivingWay: () => void = () => undefined;
  #givesWay = false;
  /**
   * Wakes a follower that is waiting for its turn to become a candidate. Call it whenever that turn may come earlier than the
   * follower has calculated.
   */
  #notify: () => void = () => undefined;

  constructor(options: ReplicatedPartitionOptions) {
    this.#options = options;
    const { membership, runtime, log, replicas, pausable, rebalanceDelayMs: delayMs } = options;
    this.#ranking = new ReplicaRanking(replicas, membership);
    this.#preferredLeader = new PreferredLeader(replicas);
    const pauses = () => pausable?.pauses() ?? {};
    this.#autoRebalance =
      delayMs === undefined ? undefined : new AutoRebalance({ delayMs, replicas, pauses });
    this.#inheritedPauses = pausable && new InheritedPauses(pausable);
    this.#failureDetector = new LeaderFailureDetector(options, runtime.monotonicMs());
    this.#stopHeartbeats = [
      membership.add(log.partitionId, () => this.#heartbeat()),
      membership.onHeartbeat((heartbeat) => this.#heard(heartbeat)),
      membership.whenEnded(
        () => this.#failureDetector.leaderId,
        (nodeId) => {
          this.#failureDetector.gone(nodeId, runtime.monotonicMs());
          this.#notify();
        },
      ),
      membership.onRebalance(() => {
        // On a request to rebalance, every replica gives up its leadership except the preferred one, which should lead.
        if (replicas.electable[0] !== replicas.nodeId) this.#askToGiveWay();
      }),
      membership.onEligibilityChange(() => this.#checkEligibility()),
      replicas.onChange(() => {
        this.#preferredLeader.configurationChanged();
        if (this.#role === 'leader') this.#preferredLeader.leads(replicas.nodeId);
        this.#checkEligibility();
      }),
    ];
    this.#running = this.#run().catch((error: unknown) => {
      // Errors after closing are expected, because closing aborts whatever the replica was waiting for.
      if (this.#closed.signal.aborted && !(error instanceof InvariantError)) return;
      this.#become('failed');
      options.onFailure(error);
    });
  }

  get role(): ReplicaRole {
    return this.#role;
  }

  /** The highest epoch that this replica has heard of, which is its own epoch while it leads. */
  get epoch(): number {
    return this.#epoch;
  }

  get isLeaderless(): boolean {
    return (
      this.#role === 'follower' && this.#failureDetector.isLeaderless(this.#options.runtime.monotonicMs())
    );
  }

  /** See `ReplicaRanking.mayLeadStream`. */
  get mayLeadStream(): boolean {
    return this.#ranking.mayLeadStream(this.#options.runtime.monotonicMs());
  }

  /** Makes a follower fetch the log. Resolves to whether it then has all that its leader had reported before. */
  async catchUp(): Promise<boolean> {
    const { leaderEntry } = this.#lag;
    await this.#fetches?.catchUp();
    return this.#role === 'leader' || this.#entry >= leaderEntry;
  }

  /** Makes this replica step down if it is the leader, unless no other replica could lead. */
  stepDown(reason: string): void {
    if (this.#role !== 'leader' || this.#givesWay || this.#options.replicas.electable.length < 2) return;
    this.#options.onStepDown?.(reason);
    this.#askToGiveWay();
  }

  /** Steps down, so that another replica leads at once. */
  async close(): Promise<void> {
    this.#closed.abort();
    this.#notify();
    await this.#running;
    // The leader steps down before it closes, so that the next leader need not wait for this leader's last checkpoint.
    this.#leadershipTransfer = await this.#leading?.stepDown();
    if (this.#role === 'leader') this.#become('resigned');
    await this.#leading?.close();
    for (const stop of this.#stopHeartbeats) stop();
  }

  get #takesPart(): boolean {
    const { membership, replicas } = this.#options;
    return !membership.isIneligible && replicas.ownState !== 'LEAVING';
  }

  #checkEligibility(): void {
    if (!this.#takesPart) this.#askToGiveWay();
    this.#notify();
  }

  async #run(): Promise<void> {
    const closed = aborted(this.#closed.signal);
    while (!this.#closed.signal.aborted) {
      if (!this.#takesPart) {
        await this.#whenTakingPart();
        continue;
      }
      this.#lag.reset();
      const state = await this.#options.load();
      ({ entry: this.#entry, position: this.#position } = state.cursor);
      if (this.#entry === 0) {
        this.#failureDetector.startsEmpty(this.#options.runtime.monotonicMs());
        this.#autoRebalance?.startsEmpty();
      }
      const leading = await this.#followUntilLeading(state).catch(async (error: unknown) => {
        await state.abandon?.();
        if (error instanceof LogError && error.code === 'TRIMMED') return 'too-late' as const;
        throw error;
      });
      if (leading === undefined) {
        await state.close?.();
        return;
      }
      // The log was compacted before the replica had read it, so the replica starts again from a snapshot.
      if (leading === 'too-late') continue;
      this.#leading = leading;
      this.#autoRebalance?.restart();
      this.#become('leader');
      await Promise.race([leading.fenced, this.#whenOutrun(), this.#whenGivingWay(), closed]);
      if (this.#closed.signal.aborted) return;
      if (this.#givesWay) await this.#giveWay(leading);
      else this.#failureDetector.deposed(this.#options.runtime.monotonicMs());
      await leading.close();
      // Only a broken invariant is rethrown. Other errors are expected when a leader steps down, because its log may already have
      // been closed.
      await Promise.race([leading.fenced, Promise.resolve()]).catch((error: unknown) => {
        if (error instanceof InvariantError) throw error;
      });
      this.#leading = undefined;
      this.#writer = undefined;
      this.#become('follower');
    }
  }

  /** Resolves when the replica takes part in the partition again, or is closed. */
  async #whenTakingPart(): Promise<void> {
    while (!this.#takesPart && !this.#closed.signal.aborted) {
      await new Promise<void>((resolve) => {
        this.#notify = resolve;
      });
    }
  }

  /**
   * Resolves when another replica is known to lead a later epoch. Without this, a deposed leader that has nothing to append would
   * not notice.
   */
  #whenOutrun(): Promise<void> {
    return new Promise((resolve) => {
      this.#outrun = resolve;
    });
  }

  /**
   * Resolves when this leader has to step down, for example because the preferred replica should lead or this replica may no
   * longer take part in the partition. If it is already excluded when it becomes the leader, this resolves at once.
   */
  #whenGivingWay(): Promise<void> {
    this.#givesWay = false;
    return new Promise((resolve) => {
      this.#beginGivingWay = resolve;
      if (!this.#takesPart) this.#askToGiveWay();
    });
  }

  #askToGiveWay(): void {
    if (this.#role !== 'leader') return;
    this.#givesWay = true;
    this.#beginGivingWay();
  }

  async #giveWay(leading: LeadingState): Promise<void> {
    const { membership, runtime } = this.#options;
    this.#leadershipTransfer = await leading.stepDown();
    this.#become('resigned');
    const nowMs = runtime.monotonicMs();
    this.#failureDetector.leads(membership.nodeId, this.#epoch, nowMs);
    this.#failureDetector.steppedDown(membership.nodeId, this.#epoch, nowMs, false);
  }

  /** Follows the log until this replica becomes the leader. Returns undefined if the replica was closed. */
  async #followUntilLeading(state: FollowingState): Promise<LeadingState | undefined> {
    const { log, membership, runtime } = this.#options;
    const { nodeId, member, version } = membership;
    let lastEntry = 0;
    while (!this.#closed.signal.aborted) {
      await this.#follow(state, lastEntry);
      if (this.#closed.signal.aborted) return undefined;
      if (!this.#takesPart) {
        await this.#whenTakingPart();
        continue;
      }
      // Check again whether this replica may become a candidate. A read that was still pending may have returned a new leader's
      // initial entry, and a candidacy would then depose that leader.
      if (this.#candidacyWaitMs() > 0) continue;
      const leadership = await log.lead(
        state.cursor,
        { nodeId, member, version },
        LEAD_TIMEOUT_MS,
        this.#leadershipTransfer,
      );
      if (leadership.kind === 'leading') {
        invariant(leadership.writer.epoch > state.cursor.epoch, 'A new leader must have a new epoch');
        invariant(
          leadership.at.position === state.cursor.position,
          'A new leader must have applied the whole log',
        );
        this.#epoch = leadership.writer.epoch;
        this.#entry = leadership.at.entry;
        this.#writer = leadership.writer;
        this.#leads(nodeId, this.#epoch);
        return state.lead(leadership.writer, leadership.at);
      }
      if (leadership.kind === 'behind') lastEntry = leadership.lastEntry;
      if (leadership.kind === 'unavailable') await sleep(runtime, UNAVAILABLE_PAUSE_MS);
    }
    return undefined;
  }

  /** Follows the log at least up to `lastEntry`, and then for as long as the partition has a leader. */
  async #follow(state: FollowingState, lastEntry: number): Promise<void> {
    const { log, runtime } = this.#options;
    const end = new AbortController();
    const stop = () => void this.catchUp().then(() => end.abort());
    const isLevel = () => state.cursor.entry >= lastEntry;
    const fetches = new FetchSchedule(runtime, () => this.#lag.isAtEnd(this.#entry, runtime.monotonicMs()));
    const pause = (isAtEnd: boolean) => fetches.pause(isAtEnd, !isLevel());
    this.#fetches = fetches;
    this.#closed.signal.addEventListener('abort', stop);
    void this.#endWithoutLeader(end, isLevel);
    try {
      for await (const batch of log.follow(state.cursor, end.signal, { pause })) {
        const wasLevel = isLevel();
        state.apply(batch);
        ({ entry: this.#entry, position: this.#position } = batch.cursor);
        this.#epoch = batch.epoch;
        const { leader } = batch;
        if (leader !== undefined) this.#marked(leader, batch.epoch);
        if (!wasLevel && isLevel()) this.#notify();
        const backPressure = state.backPressure?.();
        if (backPressure !== undefined) await backPressure;
      }
    } finally {
      end.abort();
      fetches.close();
      this.#fetches = undefined;
      this.#notify();
      this.#closed.signal.removeEventListener('abort', stop);
    }
  }

  /**
   * Waits until this replica may become a candidate for leadership, or no longer takes part in the partition. It then aborts
   * `end`, which makes the replica stop following the log.
   */
  async #endWithoutLeader(end: AbortController, isLevel: () => boolean): Promise<void> {
    const { runtime } = this.#options;
    // A replica that only repeats its candidacy has fetched the log already.
    let needsFetch = false;
    while (!end.signal.aborted) {
      const waitMs = this.#candidacyWaitMs();
      if (!this.#takesPart || (waitMs <= 0 && isLevel())) {
        if (needsFetch) await this.catchUp();
        end.abort();
        return;
      }
      needsFetch = waitMs > 0;
      const notify = new Promise<void>((resolve) => {
        this.#notify = resolve;
      });
      const timer = waitMs > 0 && waitMs < Infinity ? runtime.after(waitMs, this.#notify) : undefined;
      await notify;
      timer?.cancel();
    }
  }

  #candidacyWaitMs(): number {
    const { candidateAtMs, leaderId } = this.#failureDetector;
    const nowMs = this.#options.runtime.monotonicMs();
    const waitMs = candidateAtMs - nowMs;
    // After the leader has failed, a lower-ranked replica waits longer before it becomes a candidate. Any heartbeat may change
    // the ranking, so the wait is recomputed after at most one heartbeat interval.
    return waitMs > 0
      ? waitMs
      : Math.min(waitMs + this.#ranking.candidacyDelayMs(leaderId, nowMs), HEARTBEAT_MS);
  }

  #followRanking(nowMs: number): void {
    const { pausable, claimStreams } = this.#options;
    const reason = this.#ranking.reasonToStepDown(pausable?.pauses() ?? {}, nowMs);
    if (reason !== undefined) this.stepDown(reason);
    if (!this.#takesPart || nowMs - this.#claimedStreamsMs < STREAM_CLAIM_PERIOD_MS) return;
    if (!this.#ranking.shouldClaimStreams(this.#failureDetector.leaderId, nowMs)) return;
    this.#claimedStreamsMs = nowMs;
    claimStreams?.();
  }

  /**
   * Handles the initial log entry with which a new leader announces itself.
   * If this process wrote the entry, the entry stems from an attempt to lead that the process has already given up.
   * There is then no leader, so the entry's author is treated as having stepped down.
   */
  #marked({ nodeId, member }: LeaderInfo, epoch: number): void {
    this.#leads(nodeId, epoch);
    if (member !== this.#options.membership.member) return;
    this.#failureDetector.steppedDown(nodeId, epoch, this.#options.runtime.monotonicMs());
    this.#notify();
  }

  #leads(nodeId: number, epoch: number): void {
    this.#failureDetector.leads(nodeId, epoch, this.#options.runtime.monotonicMs());
    this.#preferredLeader.leads(nodeId);
    this.#autoRebalance?.leads(nodeId);
  }

  #heard({ nodeId, member, partitions, isIdle, fitness }: NodeHeartbeat): void {
    const { log, membership, runtime, replicas } = this.#options;
    const nowMs = runtime.monotonicMs();
    const heartbeat = partitions.find(({ partitionId }) => partitionId === log.partitionId);
    if (heartbeat?.role !== 'failed' && heartbeat?.isUnhealthy !== true)
      this.#failureDetector.heardBroker(nodeId, nowMs);
    if (heartbeat === undefined) return;
    // A later epoch means that there is a new leader. A follower's report of it counts too, because this broker's link to the new
    // leader may be cut.
    if (heartbeat.epoch > this.#epoch) {
      this.#outrun();
      // Read the new leader's initial entry from the log at once. Reading a new entry counts as a sign that the leader is alive.
      // A late read could therefore make a leader that has died since look alive.
      this.#fetches?.fetchNow();
    }
    this.#ranking.heard({ nodeId, fitness }, heartbeat, nowMs);
    this.#followRanking(nowMs);
    const candidate = this.#ranking.outranks(nodeId) ? { ...heartbeat, isUnhealthy: true } : heartbeat;
    this.#successors.heard(nodeId, candidate, isIdle === true, nowMs);
    this.#autoRebalance?.heard(nodeId, member, candidate, nowMs);
    if (heartbeat.role === 'follower') {
      if (this.#role !== 'leader') return;
      const isTransferDue =
        this.#preferredLeader.takeTransferTo(nodeId, candidate) ||
        this.#autoRebalance?.takeTransferTo(nodeId, heartbeat.partitionId, runtime.now()) === true;
      if (isTransferDue) this.#askToGiveWay();
      return;
    }
    if (heartbeat.role === 'leader') {
      this.#leads(nodeId, heartbeat.epoch);
      if (heartbeat.epoch < this.#failureDetector.epoch) return;
      this.#lag.leaderReported(heartbeat.entry, this.#entry, nowMs);
      if ((heartbeat.position ?? 0) - this.#position >= MAX_UNFETCHED_RECORDS) this.#fetches?.fetchNow();
      if (replicas.ownState === 'JOINING') this.#inheritedPauses?.leaderReported(heartbeat);
      return;
    }
    const { epoch, finalEntry } = heartbeat;
    if (finalEntry !== undefined) this.#leadershipTransfer = { epoch, entry: finalEntry };
    const isNamed = heartbeat.successor === undefined ? undefined : heartbeat.successor === membership.nodeId;
    this.#failureDetector.steppedDown(nodeId, heartbeat.epoch, nowMs, isNamed);
    this.#notify();
  }

  #become(role: ReplicaRole): void {
    this.#role = role;
    this.#options.onRole?.(role, this.#epoch);
    this.#options.membership.announce();
  }

  get #isCaughtUp(): boolean {
    const { replicas, runtime } = this.#options;
    if (this.#role !== 'follower') return this.#role === 'leader';
    if (replicas.ownState === 'JOINING' && this.#inheritedPauses?.isLikeLeader === false) return false;
    return this.#takesPart && this.#lag.isCaughtUp(runtime.monotonicMs());
  }

  #heartbeat(): PartitionHeartbeat {
    const { log, pausable, replicas, runtime } = this.#options;
    // Only a leader whose broker is shutting down names its successor. If it steps down for a leadership transfer or because its
    // replica is removed, the configured order of the replicas decides who leads next.
    const isStopping =
      this.#role === 'resigned' && this.#closed.signal.aborted && replicas.ownState === 'ACTIVE';
    const successor = isStopping
      ? this.#successors.best(replicas.electable, runtime.monotonicMs())
      : undefined;
    const leadershipTransfer = this.#role === 'resigned' ? this.#leadershipTransfer : undefined;
    return {
      partitionId: log.partitionId,
      role: this.#role,
      epoch: this.#epoch,
      entry: this.#writer?.confirmed?.entry ?? this.#entry,
      isCaughtUp: this.#isCaughtUp,
      ...readProbes(this.#options, this.#role),
      ...(replicas.ownState === 'ACTIVE' ? {} : { change: replicas.ownState }),
      ...pausable?.pauses(),
      ...(successor === undefined ? {} : { successor }),
      ...(leadershipTransfer?.epoch === this.#epoch ? { finalEntry: leadershipTransfer.entry } : {}),
      ...(this.isLeaderless ? { isUnhealthy: true } : {}),
    };
  }
}

function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener('abort', () => resolve(), { once: true });
  });
}
