/**
 * Queues the open long polls that ask for the same jobs (spec 01 §4.1). Each poll is either waiting, or asking the partitions for
 * jobs (a round). New jobs wake only the poll that has waited longest. Zeebe wakes all polls, which has the same result but takes
 * many more commands.
 * Invariant: when a round ends and a partition may still have jobs, the next poll is woken, unless the partitions are overloaded.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { activationExhausted, clientGone } from '../errors.js';
import type { GrpcError } from '../grpc/status.js';
import { MAX_WOKEN_POLLS_PER_TYPE } from '../limits.js';
import type { RoundResult, RunRound } from './activation-round.js';
import type { Poll, PollRequest } from './poll.js';

export interface QueueDependencies {
  readonly isLongPollingEnabled: boolean;
  readonly runtime: Runtime;
  readonly runRound: RunRound;
  /** Returns the first of these polls for which a partition may have jobs. */
  firstWithJobs(polls: Iterable<Poll>): Poll | undefined;
  onWaiting(request: PollRequest): void;
  onEmptied(scope: PollRequest): void;
}

export class PollQueue {
  readonly #running = new Set<Poll>();
  /** The polls that wait for jobs, longest waiting first. */
  readonly #waiting = new Set<Poll>();
  /** The polls that ask for no jobs, and only wait for their timeout. */
  readonly #idle = new Set<Poll>();
  /**
   * The timeout of each poll. It starts when the poll has first asked the partitions without getting a job, and is not restarted
   * when the poll asks again.
   */
  readonly #timers = new Map<Poll, Timer | 'expired'>();
  #isClosed = false;

  constructor(private readonly dependencies: QueueDependencies) {}

  get waitingPolls(): number {
    return this.#waiting.size + this.#idle.size;
  }

  get canWake(): boolean {
    return this.#waiting.size > 0 && this.#running.size < MAX_WOKEN_POLLS_PER_TYPE;
  }

  /** Yields the requests of the waiting and running polls. */
  *requests(): Generator<PollRequest> {
    for (const polls of [this.#waiting, this.#running]) for (const { request } of polls) yield request;
  }

  /** Starts a new poll at once, even if others are waiting. Returns the function to call when its client disconnects. */
  add(poll: Poll): () => void {
    this.#start(poll);
    return () => {
      // A running poll notices the disconnection by itself when its round ends.
      if (this.#waiting.has(poll) || this.#idle.has(poll)) this.#end(poll, clientGone());
    };
  }

  wake(): void {
    if (!this.canWake) return;
    const next = this.dependencies.firstWithJobs(this.#waiting);
    if (next !== undefined) this.#start(next);
  }

  /** Ends the waiting polls now, without jobs. A poll that is currently asking the partitions for jobs ends when they have answered. */
  close(): void {
    this.#isClosed = true;
    for (const poll of [...this.#waiting, ...this.#idle]) this.#end(poll);
  }

  #start(poll: Poll): void {
    this.#waiting.delete(poll);
    this.#running.add(poll);
    void this.dependencies.runRound(poll).then((result) => this.#finishRound(poll, result));
  }

  #finishRound(poll: Poll, result: RoundResult): void {
    const { client, request } = poll;
    const isExhausted = result.kind === 'empty' && result.exhausted;
    this.#running.delete(poll);
    if (result.kind === 'delivered') this.#end(poll);
    else if (result.kind === 'failed') this.#end(poll, result.error);
    else if (result.kind === 'client-gone' || client.gone) this.#end(poll, clientGone());
    else if (isExhausted && this.dependencies.isLongPollingEnabled)
      this.#end(poll, activationExhausted(request.jobType));
    else if (request.waitMs <= 0 || this.#timers.get(poll) === 'expired' || this.#isClosed) this.#end(poll);
    else this.#park(poll);
    if (!isExhausted) this.wake();
  }

  #park(poll: Poll): void {
    const { maxJobs, waitMs } = poll.request;
    (maxJobs > 0 ? this.#waiting : this.#idle).add(poll);
    if (this.#timers.has(poll)) return;
    if (maxJobs > 0) this.dependencies.onWaiting(poll.request);
    const timer = this.dependencies.runtime.after(waitMs, () => {
      if (this.#running.has(poll)) this.#timers.set(poll, 'expired');
      else this.#end(poll);
    });
    this.#timers.set(poll, timer);
  }

  #end(poll: Poll, error?: GrpcError): void {
    const timer = this.#timers.get(poll);
    if (timer !== 'expired') timer?.cancel();
    for (const polls of [this.#timers, this.#waiting, this.#idle]) polls.delete(poll);
    if (this.#running.size + this.waitingPolls === 0) this.dependencies.onEmptied(poll.request);
    if (error === undefined) poll.client.complete();
    else poll.client.fail(error);
  }
}
