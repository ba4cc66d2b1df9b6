/**
 * The open job streams of the gateways: the engine picks one when a job is created, the push follows after the
 * commit (spec 13 §5). The thread of a partition has such a register of its own, filled by that of its broker. The subscriptions of
 * long polls travel like streams, but are kept apart from them here.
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

  /** Threads of partitions that hear of the streams. */
  get listeners(): number {
    return this.#listeners.size;
  }

  /** Hears of the streams and subscriptions that are open now, and of every change, until the returned function is called. */
  listen(listener: JobStreamListener): () => void {
    this.#listeners.add(listener);
    for (const stream of [...this.#streams, ...this.#subscriptionsById.values()]) listener.opened(stream);
    return () => this.#listeners.delete(listener);
  }

  open(spec: JobStreamSpec, push: (job: PushedJob) => Promise<boolean>): JobStreamHandle {
    this.#lastId += 1;
    // Field by field: a spread gives each stream a shape of its own, for which V8 compiles the engine anew.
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

  /** Jobs that a stream has taken so far. */
  get pushed(): number {
    return this.#pushed;
  }

  /** Jobs that were pushed and that nobody has taken. */
  get notTaken(): number {
    return this.#notTaken;
  }

  [Symbol.iterator](): IterableIterator<RegisteredStream> {
    return this.#streams[Symbol.iterator]();
  }

  /** Pushes a job to the stream that the engine has picked; when nobody takes it, the partition has it back at once. */
  async pushOrYield(push: JobPush, write: (commands: readonly DueCommand[]) => void): Promise<void> {
    if (await this.push(push)) return;
    write([{ valueType: 'JOB', intent: 'YIELD', key: push.key, value: push.job }]);
  }

  /** Resolves to false when nobody took the job: it must be yielded. */
  async push({ streamId, key, job }: JobPush): Promise<boolean> {
    const subscription = this.#subscriptionsById.get(streamId);
    if (subscription !== undefined) return subscription.push({ key, job });
    let isTaken = false;
    try {
      isTaken = (await this.#streams.get(streamId)?.push({ key, job })) ?? false;
    } catch {
      // Who fails to take a job has not taken it.
    }
    if (isTaken) this.#pushed += 1;
    else this.#notTaken += 1;
    return isTaken;
  }
}
