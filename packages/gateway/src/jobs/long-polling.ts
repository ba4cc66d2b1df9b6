/**
 * Serves ActivateJobs requests. Each request tries to activate jobs at once; if there are none, it waits until a partition offers
 * or announces some.
 * Invariant: a request's queue entry and timer are freed as soon as it ends, however it ends.
 */
import type { Bus, Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { clientGone, tooManyPolls, unexpected } from '../errors.js';
import { MAX_OPEN_POLLS, MIN_LONG_POLL_MS, PROBE_LEAD_MS } from '../limits.js';
import type { Logger } from '../logger.js';
import type { Partitions, PartitionTable } from '../routing/partitions.js';
import type { JobSecrets } from '../secrets/job-secrets.js';
import type { GatewaySettings } from '../settings.js';
import { ActivationRounds, type RoundResult } from './activation-round.js';
import { CountedPoll, type PollListener } from './counted-poll.js';
import { HeldJobs } from './held-jobs.js';
import { type Demand, JobLocator } from './job-locator.js';
import { JobQueries } from './job-queries.js';
import { LastAttempts } from './last-attempts.js';
import { OutstandingJobs } from './outstanding-jobs.js';
import type { UndeliveredJobs } from './undelivered-jobs.js';
import { isOfStream, type Poll, type PollRequest } from './poll.js';
import { PollQueue, type QueueDependencies } from './poll-queue.js';
import { ScopeMap } from './scope-map.js';
import { SeenWorkers } from './seen-workers.js';
import { StreamFeeds } from './stream-feeds.js';
import { SubscribedScopes } from './subscribed-scopes.js';

export class LongPolling {
  readonly workers = new SeenWorkers();
  readonly feeds: StreamFeeds;
  readonly outstanding: OutstandingJobs;
  readonly #lastAttempts: LastAttempts;
  readonly #rounds: ActivationRounds;
  readonly #locator: JobLocator;
  readonly #subscribed: SubscribedScopes;
  readonly #queues = new ScopeMap<PollQueue>();
  readonly #queueDependencies: QueueDependencies;
  /** The requests that arrived before the topology was known. They run as soon as it is known. */
  readonly #awaitingTopology = new Map<Poll, () => void>();
  readonly #unsubscribe: readonly ((() => void) | undefined)[];
  /** The partition table as of the last topology change. */
  #table: PartitionTable | undefined;
  #open = 0;
  #handsOutJobs = true;
  #closed = false;
  readonly #listener: PollListener = {
    delivered: (request, jobs) => {
      for (const { key } of jobs) this.outstanding.add(key);
      this.feeds.pollDelivered(request, jobs);
    },
    ended: (request, hasJobs) => {
      this.#open -= 1;
      this.feeds.pollEnded(request, hasJobs);
    },
  };

  constructor(
    bus: Bus,
    private readonly partitions: Partitions,
    undelivered: UndeliveredJobs,
    secrets: Pick<JobSecrets, 'activated' | 'inject'>,
    settings: GatewaySettings,
    private readonly logger: Logger,
    private readonly runtime: Runtime,
  ) {
    const queries = new JobQueries(bus, settings.requestTimeoutMs);
    this.#locator = new JobLocator({
      queries,
      partitions,
      runtime,
      probeTimeoutMs: settings.longPolling.probeTimeoutMs,
      demandOf: (scope) => this.#demandOf(scope),
      onFound: (scope) => this.#wake(scope),
    });
    this.#rounds = new ActivationRounds(bus, this.#locator, undelivered, secrets, settings, logger);
    this.outstanding = new OutstandingJobs(queries, runtime);
    const heldJobs = new HeldJobs(queries, runtime);
    this.#lastAttempts = new LastAttempts(heldJobs, runtime, (scope) => this.#wake(scope));
    this.#subscribed = new SubscribedScopes(bus, runtime, {
      hasPolls: (scope) => this.#queues.get(scope) !== undefined,
      offered: (scope, partitionId) => this.#offered(scope, partitionId),
    });
    this.#queueDependencies = {
      isLongPollingEnabled: settings.longPolling.enabled,
      runtime,
      runRound: (poll) => this.feeds.runBesideStreams(poll),
      firstWithJobs: (polls) => this.#firstWithJobs(polls),
      onWaiting: (request) => {
        if (this.#handsOutJobs) this.#subscribed.pollWaits(request);
      },
      onEmptied: (scope) => {
        this.#queues.delete(scope);
        this.#subscribed.lastPollEnded(scope);
      },
    };
    this.feeds = new StreamFeeds({
      heldJobs,
      undelivered,
      runtime,
      probeMs: settings.longPolling.probeTimeoutMs,
      runRound: (poll) => this.#runRound(poll),
    });
    this.#table = partitions.current();
    this.#unsubscribe = [
      bus.onJobsAvailable((jobType, partitionId) => this.#jobsAvailable(jobType, partitionId)),
      bus.onReconnect?.((partitionId) => this.#locator.refresh(partitionId)),
      bus.onTopologyChange(() => this.#topologyChanged()),
    ];
  }

  /** The number of open requests. */
  get openPolls(): number {
    return this.#open;
  }

  /** Returns the number of requests that wait for jobs, by job type. */
  waitingByType(): ReadonlyMap<string, number> {
    const waiting = new Map<string, number>();
    for (const jobType of this.#queues.jobTypes) {
      waiting.set(
        jobType,
        [...this.#queues.ofType(jobType)].reduce((sum, queue) => sum + queue.waitingPolls, 0),
      );
    }
    return waiting;
  }

  /** Serves a request until it ends. Returns the function to call when its client disconnects. */
  serve(poll: Poll): () => void {
    if (this.#closed) {
      poll.client.complete();
      return nothingToDo;
    }
    if (this.#open >= MAX_OPEN_POLLS) {
      poll.client.fail(tooManyPolls());
      return nothingToDo;
    }
    this.workers.asked(poll.request, this.runtime.now());
    const counted = this.#counted(poll);
    if (this.partitions.current() !== undefined) return this.#enqueue(counted);
    let stop = (): void => {
      this.#awaitingTopology.delete(counted);
      counted.client.fail(clientGone());
    };
    this.#awaitingTopology.set(counted, () => {
      stop = this.#enqueue(counted);
    });
    return () => stop();
  }

  /**
   * Activates no more jobs, although running activation rounds finish. Requests go on waiting, because their workers would only
   * send them again.
   */
  stopHandingOut(): void {
    this.#handsOutJobs = false;
    this.feeds.close();
    this.#lastAttempts.close();
    this.#locator.close();
    this.#subscribed.close();
  }

  /** Ends all waiting and later requests without jobs. An error would show in the logs of all workers at each upgrade. */
  close(): void {
    this.#closed = true;
    this.stopHandingOut();
    for (const stop of this.#unsubscribe) stop?.();
    for (const poll of this.#awaitingTopology.keys()) poll.client.complete();
    this.#awaitingTopology.clear();
    for (const queue of this.#queues.values()) queue.close();
  }

  #counted(poll: Poll): CountedPoll {
    this.#open += 1;
    this.feeds.pollOpened(poll.request);
    return new CountedPoll(poll, this.#listener);
  }

  #enqueue(poll: Poll): () => void {
    const { request } = poll;
    if (request.waitMs >= MIN_LONG_POLL_MS) this.#locator.probeWithin(request.waitMs - PROBE_LEAD_MS);
    const queue = this.#queues.get(request) ?? new PollQueue(this.#queueDependencies);
    this.#queues.set(request, queue);
    return queue.add(poll);
  }

  #firstWithJobs(polls: Iterable<Poll>): Poll | undefined {
    if (!this.#handsOutJobs) return undefined;
    const [first] = polls;
    if (first === undefined || this.#mayHaveJobs(first.request, false)) return first;
    if (!this.#mayHaveJobs(first.request, true)) return undefined;
    for (const poll of polls) if (this.#lastAttempts.isAllowedFor(poll.request)) return poll;
    return undefined;
  }

  #mayHaveJobs(scope: PollRequest, takesLastAttempts: boolean): boolean {
    const table = this.partitions.current();
    return this.#locator
      .locationsOf(scope)
      .candidates(takesLastAttempts)
      .some((id) => table?.isEligible(id));
  }

  #demandOf(scope: PollRequest): Demand {
    let demand: Demand = 'none';
    for (const workers of [this.#queues.get(scope), this.feeds.feedOf(scope)]) {
      for (const request of workers?.requests() ?? []) {
        if (!this.#lastAttempts.isHeldBy(request)) return 'all';
        demand = 'no-last-attempts';
      }
    }
    return demand;
  }

  async #runRound(poll: Poll): Promise<RoundResult> {
    const table = this.partitions.current();
    if (table === undefined || !this.#handsOutJobs) return { kind: 'empty', exhausted: false };
    try {
      const { request } = poll;
      const result = await this.#lastAttempts.during(request, (holdAlone) =>
        this.outstanding.during(this.#rounds.run(poll, table, holdAlone)),
      );
      // Long polls and job streams compete for the same jobs. An activation for a poll may leave jobs over for the streams and
      // vice versa, so wake the other kind of consumer.
      if (isOfStream(request)) this.#queues.get(request)?.wake();
      else if (this.#mayHaveJobs(request, true)) this.feeds.feedOf(request)?.jobsAvailable();
      return result;
    } catch (error) {
      this.logger.error({ error, jobType: poll.request.jobType }, 'A round of job activation failed');
      return { kind: 'failed', error: unexpected(messageOf(error)) };
    }
  }

  #wake(scope: PollRequest): void {
    this.#queues.get(scope)?.wake();
    this.feeds.feedOf(scope)?.jobsAvailable();
  }

  /**
   * Handles a partition's offer of a new job, and returns whether a waiting poll takes the job. A declined offer need not be
   * remembered: if no other gateway takes the job, the partition announces it again once it is committed.
   */
  #offered(scope: PollRequest, partitionId: number): boolean {
    const queue = this.#queues.get(scope);
    if (queue?.canWake !== true || !this.#handsOutJobs) return false;
    this.#locator.locationsOf(scope).found(partitionId);
    queue.wake();
    return true;
  }

  #jobsAvailable(jobType: string, partitionId: number): void {
    this.#locator.announced(jobType, partitionId);
    for (const queue of this.#queues.ofType(jobType)) queue.wake();
    this.feeds.jobsAvailable(jobType);
  }

  #topologyChanged(): void {
    const before = this.#table;
    const table = (this.#table = this.partitions.current());
    if (table === undefined) return;
    // Ask each partition that has just become eligible whether it has jobs, because polls have skipped it until now.
    for (const id of table.ids) if (before?.isEligible(id) !== true) this.#locator.refresh(id);
    const begin = [...this.#awaitingTopology.values()];
    this.#awaitingTopology.clear();
    for (const beginPoll of begin) beginPoll();
  }
}

const nothingToDo = (): void => undefined;
