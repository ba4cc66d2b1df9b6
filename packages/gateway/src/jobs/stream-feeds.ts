/**
 * Polls for jobs on behalf of job streams. Brokers push a job only when it is new and no limit applies to it, so the other jobs
 * have to be fetched by polling. The workers' own polls take precedence (ADR 28).
 */
import type { GivenKey } from '../given-key.js';
import type { RoundResult } from './activation-round.js';
import { type Poll, type PolledJob, type PollRequest, scopeIdOf, workerIdOf } from './poll.js';
import { ScopeMap } from './scope-map.js';
import { type FedStream, type FeedDependencies, StreamFeed } from './stream-feed.js';

export class StreamFeeds {
  readonly #feeds = new ScopeMap<StreamFeed>();
  /**
   * The number of open polls, both by the jobs that they ask for (`scopeIdOf`) and by worker (`workerIdOf`). It is not kept in
   * the `StreamFeed`s, because a poll may open before any stream, when there is no feed yet.
   */
  readonly #openPolls = new Map<string, number>();

  constructor(private readonly dependencies: FeedDependencies) {}

  /**
   * Adds a job stream to the feed that serves all streams which ask for the same jobs. Returns the function to call when the
   * stream ends.
   */
  add(stream: FedStream): () => void {
    const { request } = stream;
    const feed =
      this.feedOf(request) ?? new StreamFeed(scopeIdOf(request), this.#openPolls, this.dependencies);
    this.#feeds.set(request, feed);
    feed.add(stream);
    return () => {
      if (feed.remove(stream) && feed.isEmpty) this.#feeds.delete(request);
    };
  }

  feedOf(request: PollRequest): StreamFeed | undefined {
    return this.#feeds.get(request);
  }

  jobsAvailable(jobType: string): void {
    for (const feed of this.#feeds.ofType(jobType)) feed.jobsAvailable();
  }

  reported(jobKey: GivenKey): void {
    this.dependencies.heldJobs.endAll(jobKey, true);
  }

  pollOpened(request: PollRequest): void {
    this.#countPoll(request, 1);
  }

  /**
   * Runs one round of job activation for a worker's poll. If job streams are open for the same jobs, the round runs through their
   * feed, the object that polls on behalf of those streams.
   */
  runBesideStreams(poll: Poll): Promise<RoundResult> {
    return this.feedOf(poll.request)?.runOwnPoll(poll) ?? this.dependencies.runRound(poll);
  }

  pollDelivered(request: PollRequest, jobs: readonly PolledJob[]): void {
    for (const { key } of jobs) this.dependencies.heldJobs.endAll(key, false);
    this.feedOf(request)?.pollDelivered(request, jobs);
  }

  pollEnded(request: PollRequest, hasJobs: boolean): void {
    this.#countPoll(request, -1);
    this.feedOf(request)?.pollEnded(request, hasJobs);
  }

  close(): void {
    for (const feed of this.#feeds.values()) feed.close();
  }

  #countPoll(request: PollRequest, change: number): void {
    for (const id of [scopeIdOf(request), workerIdOf(request)]) {
      const count = (this.#openPolls.get(id) ?? 0) + change;
      if (count === 0) this.#openPolls.delete(id);
      else this.#openPolls.set(id, count);
    }
  }
}
