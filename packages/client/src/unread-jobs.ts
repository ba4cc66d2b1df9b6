/**
 * Yields the jobs of a poll or a job stream that have reached the client, but that the caller no longer reads.
 * Invariant: each received job goes either to the caller's loop or back to the engine, unless its lease is over.
 */
import type { Runtime } from '@grevy/protocol';
import type { ActivatedJob, ActivateJobsResponse } from '@grevy/protocol/gateway-messages/client';
import { messageOf } from '@grevy/protocol/message-of';
import { GatewayError } from './gateway-error.js';
import { WAITED_LEASE_SHARE } from './limits.js';
import type { Attempt } from './transport.js';
import { BufferAge } from './worker/buffer-age.js';

type JobResponse = ActivatedJob | ActivateJobsResponse;

const jobsOf = (response: JobResponse): readonly ActivatedJob[] =>
  'jobs' in response ? response.jobs : [response];

export class UnreadJobs {
  /** The functions that end the open job streams. */
  readonly #streams = new Set<() => void>();
  readonly #yielding = new Set<Promise<void>>();

  constructor(
    private readonly runtime: Runtime,
    private readonly yieldJob: (job: ActivatedJob) => Promise<unknown>,
    private readonly onError: (error: Error) => void,
  ) {}

  /** Passes on the responses of one attempt. If it is aborted or its loop is left, it ends once the other jobs are yielded. */
  async *read<Response extends JobResponse>(
    name: 'ActivateJobs' | 'StreamActivatedJobs',
    leaseMs: number,
    open: (attempt: Attempt) => AsyncIterator<Response, void>,
    attempt: Attempt,
  ): AsyncGenerator<Response, void, undefined> {
    const left = new AbortController();
    const responses = open({ ...attempt, signal: left.signal });
    const age = new BufferAge(this.runtime, left.signal);
    let reading: Promise<IteratorResult<Response, void>> | undefined;
    let yielding: Promise<void> | undefined;
    let isOver = false;
    const leave = (): void => {
      if (left.signal.aborted) return;
      left.abort(new GatewayError(name, 'CANCELLED', 'Call cancelled'));
      const rest = (yielding = this.#yieldRest(reading ?? responses.next(), responses, age, leaseMs));
      this.#yielding.add(rest);
      void rest.then(() => this.#yielding.delete(rest));
    };
    attempt.signal?.throwIfAborted();
    attempt.signal?.addEventListener('abort', leave);
    if (name === 'StreamActivatedJobs') this.#streams.add(leave);
    try {
      for (;;) {
        const { done, value } = await (reading = responses.next());
        reading = undefined;
        left.signal.throwIfAborted();
        if ((isOver = done === true) || value === undefined) return;
        for (const job of jobsOf(value)) age.read(job);
        yield value;
        left.signal.throwIfAborted();
      }
    } finally {
      attempt.signal?.removeEventListener('abort', leave);
      this.#streams.delete(leave);
      if (!isOver) leave();
      await yielding;
    }
  }

  /** Ends the open job streams, and resolves when all unread jobs are yielded. */
  async close(): Promise<void> {
    for (const leave of this.#streams) leave();
    await Promise.all(this.#yielding);
  }

  async #yieldRest(
    first: Promise<IteratorResult<JobResponse, void>>,
    responses: AsyncIterator<JobResponse, void>,
    age: BufferAge,
    leaseMs: number,
  ): Promise<void> {
    const yields: Promise<unknown>[] = [];
    try {
      for (let next = await first; next.done !== true; next = await responses.next()) {
        for (const job of jobsOf(next.value)) {
          age.read(job);
          // Once the lease is over, another worker may have the job, and a yield would take it away from that worker.
          if (age.ofLastJobMs > leaseMs * WAITED_LEASE_SHARE.abandoned) continue;
          yields.push(this.yieldJob(job).catch((cause: unknown) => this.#staysLocked(job, cause)));
        }
      }
    } catch {
      // A call that was left ends with an error, after its last response.
    }
    await Promise.all(yields);
  }

  #staysLocked({ key }: ActivatedJob, cause: unknown): void {
    // A job that has been cancelled or has timed out meanwhile is not locked.
    if (cause instanceof GatewayError && ['NOT_FOUND', 'FAILED_PRECONDITION'].includes(cause.code)) return;
    this.onError(
      new Error(`The unread job ${key} may stay locked until it times out: ${messageOf(cause)}`, { cause }),
    );
  }
}
