/**
 * Wraps a poll to report its deliveries and its end. It is a class because thousands of polls wait at once, and closures would
 * take four times the memory.
 */
import type { GrpcError } from '../grpc/status.js';
import type { Poll, PollClient, PolledJob, PollRequest } from './poll.js';

export interface PollListener {
  delivered(request: PollRequest, jobs: readonly PolledJob[]): void;
  ended(request: PollRequest, hasJobs: boolean): void;
}

export class CountedPoll implements Poll, PollClient {
  #ended = false;
  #hasJobs = false;

  constructor(
    private readonly poll: Poll,
    private readonly listener: PollListener,
  ) {}

  get request(): PollRequest {
    return this.poll.request;
  }

  get client(): PollClient {
    return this;
  }

  get gone(): boolean {
    return this.poll.client.gone;
  }

  send(jobs: readonly PolledJob[]): void {
    this.poll.client.send(jobs);
    this.#hasJobs = true;
    this.listener.delivered(this.request, jobs);
  }

  complete(): void {
    this.#end();
    this.poll.client.complete();
  }

  fail(error: GrpcError): void {
    this.#end();
    this.poll.client.fail(error);
  }

  #end(): void {
    if (!this.#ended) this.listener.ended(this.request, this.#hasJobs);
    this.#ended = true;
  }
}
