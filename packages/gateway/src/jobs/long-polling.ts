/**
 * Serves ActivateJobs requests: each one runs a round at once, and waits for news if there are no jobs.
 *
 * Invariant: what an open request holds (queue entry, timer) is freed at once when it ends, in whatever way.
 */
import type { Bus, Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { clientGone, shuttingDown, tooManyPolls, unexpected } from '../errors.js';
import { MAX_OPEN_POLLS } from '../limits.js';
import type { Logger } from '../logger.js';
import type { Partitions, PartitionTable } from '../routing/partitions.js';
import type { JobSecrets } from '../secrets/job-secrets.js';
import type { GatewaySettings } from '../settings.js';
import { ActivationRounds, type RoundResult } from './activation-round.js';
import { CountedPoll, type PollListener } from './counted-poll.js';
import { HeldJobs } from './held-jobs.js';
import { LastAttempts } from './last-attempts.js';
import type { UndeliveredJobs } from './undelivered-jobs.js';
import type { Poll } from './poll.js';
import { PollQueue } from './poll-queue.js';
import { SeenWorkers } from './seen-workers.js';
import { StartPartitions } from './start-partitions.js';
import { StreamFeeds } from './stream-feeds.js';

export class LongPolling {
  readonly workers = new SeenWorkers();
  readonly feeds: StreamFeeds;
  readonly #lastAttempts: LastAttempts;
  readonly #rounds: ActivationRounds;
  readonly #queues = new Map<string, PollQueue[]>();
  /** Requests that came before the cluster was known; they run as soon as it is. */
  readonly #awaitingTopology = new Map<Poll, () => void>();
  readonly #unsubscribe: readonly (() => void)[];
  /** As of the last change of the topology. */
  #table: PartitionTable | undefined;
  #open = 0;
  #closed = false;
  readonly #listener: PollListener = {
    delivered: (request, jobs) => this.feeds.pollDelivered(request, jobs),
    ended: (request, hasJobs) => {
      this.#open -= 1;
      this.feeds.pollEnded(request, hasJobs);
    },
  };

  constructor(
    bus: Bus,
    private readonly partitions: Partitions,
    undelivered: UndeliveredJobs,
    secrets: Pick<JobSecrets, 'inject'>,
    private readonly settings: GatewaySettings,
    private readonly logger: Logger,
    private readonly runtime: Runtime,
  ) {
    this.#rounds = new ActivationRounds(bus, new StartPartitions(), undelivered, secrets, settings, logger);
    const heldJobs = new HeldJobs(bus, settings.requestTimeoutMs, runtime);
    this.#lastAttempts = new LastAttempts(heldJobs, runtime, (jobType) => this.#jobsAvailable(jobType));
    this.feeds = new StreamFeeds({
      heldJobs,
      undelivered,
      runtime,
      probeMs: settings.longPolling.probeTimeoutMs,
      runRound: (poll) => this.#runRound(poll),
    });
    this.#table = partitions.current();
    this.#unsubscribe = [
      bus.onJobsAvailable((jobType) => this.#jobsAvailable(jobType)),
      bus.onTopologyChange(() => this.#topologyChanged()),
    ];
  }

  /** Requests that are open now. */
  get openPolls(): number {
    return this.#open;
  }

  /** Requests that wait for jobs, by type. */
  waitingByType(): ReadonlyMap<string, number> {
    const waiting = new Map<string, number>();
    for (const [jobType, queues] of this.#queues) {
      waiting.set(
        jobType,
        queues.reduce((sum, queue) => sum + queue.waitingPolls, 0),
      );
    }
    return waiting;
  }

  /** Serves a request until it ends. Returns what to call when its client goes away. */
  serve(poll: Poll): () => void {
    if (this.#closed) {
      poll.client.fail(shuttingDown());
      return nothingToDo;
    }
    if (this.#open >= MAX_OPEN_POLLS) {
      poll.client.fail(tooManyPolls());
      return nothingToDo;
    }
    this.workers.asked(poll.request, this.runtime.now());
    const counted = this.#counted(poll);
    if (this.partitions.current() !== undefined) return this.#queueOf(counted).add(counted);
    let stop = (): void => {
      this.#awaitingTopology.delete(counted);
      counted.client.fail(clientGone());
    };
    this.#awaitingTopology.set(counted, () => {
      stop = this.#queueOf(counted).add(counted);
    });
    return () => stop();
  }

  /** Ends every waiting request and takes no more. Running rounds end by themselves. */
  close(): void {
    this.#closed = true;
    this.feeds.close();
    this.#lastAttempts.close();
    for (const stop of this.#unsubscribe) stop();
    for (const poll of this.#awaitingTopology.keys()) poll.client.fail(shuttingDown());
    this.#awaitingTopology.clear();
    for (const queue of [...this.#queues.values()].flat()) queue.close();
  }

  #counted(poll: Poll): CountedPoll {
    this.#open += 1;
    this.feeds.pollOpened(poll.request);
    return new CountedPoll(poll, this.#listener);
  }

  #queueOf({ request }: Poll): PollQueue {
    const { jobType, tenantIds, withLease = false } = request;
    const processIds = request.restriction?.processIds;
    let ofType = this.#queues.get(jobType);
    if (ofType === undefined) this.#queues.set(jobType, (ofType = []));
    let queue = ofType.find(
      ({ scope }) =>
        scope.withLease === withLease &&
        sameList(scope.tenantIds, tenantIds) &&
        sameList(scope.processIds, processIds),
    );
    if (queue === undefined) {
      queue = new PollQueue(
        { tenantIds, processIds, withLease },
        this.settings.longPolling,
        (poll) => this.feeds.runBesideStreams(poll),
        (emptied) => this.#drop(jobType, emptied),
        this.runtime,
      );
      ofType.push(queue);
    }
    return queue;
  }

  #drop(jobType: string, queue: PollQueue): void {
    queue.close();
    const others = (this.#queues.get(jobType) ?? []).filter((each) => each !== queue);
    if (others.length === 0) this.#queues.delete(jobType);
    else this.#queues.set(jobType, others);
  }

  async #runRound(poll: Poll): Promise<RoundResult> {
    const table = this.partitions.current();
    if (table === undefined) return { kind: 'empty', exhausted: false };
    try {
      return await this.#lastAttempts.during(poll.request, (holdAlone) =>
        this.#rounds.run(poll, table, holdAlone),
      );
    } catch (error) {
      this.logger.error({ error, jobType: poll.request.jobType }, 'A round of job activation failed');
      return { kind: 'failed', error: unexpected(messageOf(error)) };
    }
  }

  #jobsAvailable(jobType: string): void {
    for (const queue of this.#queues.get(jobType) ?? []) queue.jobsAvailable();
    this.feeds.jobsAvailable(jobType);
  }

  #topologyChanged(): void {
    const before = this.#table;
    const table = (this.#table = this.partitions.current());
    if (table === undefined) return;
    // Rounds have passed such a partition over, whatever it has announced.
    if (table.ids.some((id) => table.isEligible(id) && before?.isEligible(id) === false)) {
      for (const jobType of new Set([...this.#queues.keys(), ...this.feeds.jobTypes]))
        this.#jobsAvailable(jobType);
    }
    const begin = [...this.#awaitingTopology.values()];
    this.#awaitingTopology.clear();
    for (const beginPoll of begin) beginPoll();
  }
}

const nothingToDo = (): void => undefined;

function sameList(one: readonly string[] | undefined, other: readonly string[] | undefined): boolean {
  if (one === undefined || other === undefined) return one === other;
  return one.length === other.length && one.every((item, index) => item === other[index]);
}
