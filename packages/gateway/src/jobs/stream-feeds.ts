/**
 * Brokers push only new jobs without a limit. For all others, the gateway polls on behalf of its streams, and gives way to the
 * polls of the workers themselves (ADR 28).
 */
import type { GivenKey } from '../given-key.js';
import type { RoundResult } from './activation-round.js';
import { type Poll, type PolledJob, type PollRequest, scopeIdOf, workerIdOf } from './poll.js';
import { type FedStream, type FeedDependencies, StreamFeed } from './stream-feed.js';

export class StreamFeeds {
  /** By job type and `scopeIdOf`. */
  readonly #feeds = new Map<string, Map<string, StreamFeed>>();
  /** By `scopeIdOf` and by `workerIdOf`. A poll may be older than the first stream of its type. */
  readonly #openPolls = new Map<string, number>();

  constructor(private readonly dependencies: FeedDependencies) {}

  get jobTypes(): Iterable<string> {
    return this.#feeds.keys();
  }

  /** Returns what to call when the stream ends. */
  add(stream: FedStream): () => void {
    const { jobType } = stream.request;
    const id = scopeIdOf(stream.request);
    const ofType = this.#feeds.get(jobType) ?? new Map<string, StreamFeed>();
    const feed = ofType.get(id) ?? new StreamFeed(id, this.#openPolls, this.dependencies);
    this.#feeds.set(jobType, ofType.set(id, feed));
    feed.add(stream);
    return () => {
      if (!feed.remove(stream) || !feed.isEmpty) return;
      ofType.delete(id);
      if (ofType.size === 0) this.#feeds.delete(jobType);
    };
  }

  jobsAvailable(jobType: string): void {
    for (const feed of this.#feeds.get(jobType)?.values() ?? []) feed.jobsAvailable();
  }

  reported(jobKey: GivenKey): void {
    this.dependencies.heldJobs.endAll(jobKey, true);
  }

  pollOpened(request: PollRequest): void {
    this.#countPoll(request, 1);
  }

  /** Runs a round of a worker's own poll. */
  runBesideStreams(poll: Poll): Promise<RoundResult> {
    return this.#feedOf(poll.request)?.runOwnPoll(poll) ?? this.dependencies.runRound(poll);
  }

  pollDelivered(request: PollRequest, jobs: readonly PolledJob[]): void {
    for (const { key } of jobs) this.dependencies.heldJobs.endAll(key, false);
    this.#feedOf(request)?.pollDelivered(request, jobs);
  }

  pollEnded(request: PollRequest, hasJobs: boolean): void {
    this.#countPoll(request, -1);
    this.#feedOf(request)?.pollEnded(request, hasJobs);
  }

  close(): void {
    for (const ofType of this.#feeds.values()) for (const feed of ofType.values()) feed.close();
    this.#feeds.clear();
  }

  #feedOf(request: PollRequest): StreamFeed | undefined {
    return this.#feeds.get(request.jobType)?.get(scopeIdOf(request));
  }

  #countPoll(request: PollRequest, change: number): void {
    for (const id of [scopeIdOf(request), workerIdOf(request)]) {
      const count = (this.#openPolls.get(id) ?? 0) + change;
      if (count === 0) this.#openPolls.delete(id);
      else this.#openPolls.set(id, count);
    }
  }
}
