/**
 * The registry of the gateways' open job streams. The engine picks a stream when it creates a job, and the push follows after the
 * commit (spec 13 §5). Each partition thread has a copy of the broker's registry. The subscriptions of long polls are transported
 * like streams, but are stored separately.
 */
import type { DueCommand, JobPush, JobStreamRegistry, OpenJobStream } from '@grevy/engine';
import type { JobStreamHandle, JobStreamSpec, PushedJob } from '@grevy/protocol';
import { PollSubscriptions } from './poll-subscriptions.js';
import { StreamTurns } from './stream-turns.js';

export interface RegisteredStream extends JobStreamSpec, OpenJobStream {
  push(job: PushedJob): Promise<boolean>;
}

export interface JobStreamListener {
  opened(stream: RegisteredStream): void;
  closed(streamId: number): void;
}

export class OpenJobStreams implements JobStreamRegistry {
  readonly subscriptions = new PollSubscriptions();
  readonly #subscriptionsById = new Map<number, RegisteredStream>();
  readonly #streams = new StreamTurns<RegisteredStream>();
  readonly #listeners = new Set<JobStreamListener>();
  #lastId = 0;
  #pushed = 0;
  #notTaken = 0;

  get count(): number {
    return this.#streams.size;
  }

  /** The number of listeners, which are partition threads. */
  get listeners(): number {
    return this.#listeners.size;
  }

  /** Reports the open streams and subscriptions to the listener, and then every change, until the returned function is called. */
  listen(listener: JobStreamListener): () => void {
    this.#listeners.add(listener);
    for (const stream of [...this.#streams, ...this.#subscriptionsById.values()]) listener.opened(stream);
    return () => this.#listeners.delete(listener);
  }

  open(spec: JobStreamSpec, push: (job: PushedJob) => Promise<boolean>): JobStreamHandle {
    this.#lastId += 1;
    // The fields are copied one by one for speed. With a spread, each stream object would get its own hidden class, and V8 would
    // keep recompiling the code that uses the streams.
    const { jobType, worker, timeoutMs, fetchVariables, tenantIds, processIds, withLease } = spec;
    const streamId = this.#lastId;
    const stream: RegisteredStream = {
      jobType,
      worker,
      timeoutMs,
      fetchVariables,
      tenantIds,
      processIds,
      withLease,
      fetchesBusinessIds: spec.fetchesBusinessIds,
      isPollSubscription: spec.isPollSubscription,
      gatewayId: spec.gatewayId,
      streamId,
      push,
    };
    if (stream.isPollSubscription === true) {
      this.#subscriptionsById.set(streamId, stream);
      this.subscriptions.add(stream);
    } else {
      this.#streams.add(stream);
    }
    for (const listener of this.#listeners) listener.opened(stream);
    return {
      close: () => {
        if (this.#subscriptionsById.delete(streamId)) this.subscriptions.remove(stream);
        else this.#streams.remove(streamId);
        for (const listener of this.#listeners) listener.closed(stream.streamId);
      },
    };
  }

  streamFor(jobType: string, tenantId: string, processId: string): OpenJobStream | undefined {
    return this.#streams.next(jobType, tenantId, processId);
  }

  /** The number of pushed jobs that streams have accepted. */
  get pushed(): number {
    return this.#pushed;
  }

  /** The number of pushed jobs that no stream has accepted. */
  get notTaken(): number {
    return this.#notTaken;
  }

  [Symbol.iterator](): IterableIterator<RegisteredStream> {
    return this.#streams[Symbol.iterator]();
  }

  /** Pushes a job to the stream that the engine has picked. If the stream does not accept the job, the job is yielded at once. */
  async pushOrYield(push: JobPush, write: (commands: readonly DueCommand[]) => void): Promise<void> {
    if (await this.push(push)) return;
    write([{ valueType: 'JOB', intent: 'YIELD', key: push.key, value: push.job }]);
  }

  /** Resolves to false if the job was not accepted, in which case the caller must yield it. */
  async push({ streamId, key, job }: JobPush): Promise<boolean> {
    const subscription = this.#subscriptionsById.get(streamId);
    if (subscription !== undefined) return subscription.push({ key, job });
    let isTaken = false;
    try {
      isTaken = (await this.#streams.get(streamId)?.push({ key, job })) ?? false;
    } catch {
      // A push that throws counts as not accepted.
    }
    if (isTaken) this.#pushed += 1;
    else this.#notTaken += 1;
    return isTaken;
  }
}
