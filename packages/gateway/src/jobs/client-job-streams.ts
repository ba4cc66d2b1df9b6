/**
 * Serves streams of pushed jobs (spec 01 §4.3, spec 13 §5). Clients with identical requests share one stream to the brokers.
 * Invariant: each job goes to exactly one client, or the broker learns promptly that it was not delivered, even if the client
 * disconnects before reading it. A client that reads too slowly gets no jobs.
 */
import type { Bus, JobStreamHandle, JobStreamSpec, PushedJob, Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { BoundedMap } from '@grevy/runtime';
import { shuttingDown, streamRegistrationFailed, tooManyJobStreams } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import type { GatewayObserver } from '../observer.js';
import {
  MAX_OPEN_JOB_STREAMS,
  MAX_PUSH_WAIT_MS,
  MAX_PUSH_WAIT_SHARE,
  MAX_TRACKED_PUSHED_JOBS,
} from '../limits.js';
import { type JobSecrets, needsSecrets } from '../secrets/job-secrets.js';
import { activatedJob } from './activated-job.js';
import type { OutstandingJobs } from './outstanding-jobs.js';
import type { PolledJob, PollRequest } from './poll.js';
import { PushQueue } from './push-queue.js';
import type { StreamFeeds } from './stream-feeds.js';
import { StreamedClient, type JobStreamClient } from './streamed-client.js';
import { traceContextAdder } from './trace-context.js';
import { UnreportedJobs } from './unreported-jobs.js';

type StreamRequest = Omit<PollRequest, 'maxJobs' | 'waitMs'>;

interface SharedStream {
  readonly spec: JobStreamSpec;
  /** The clients that share the stream. This is an array because each push picks one at random. */
  readonly clients: StreamedClient[];
  readonly queue: PushQueue;
  readonly handle: JobStreamHandle;
}

export class ClientJobStreams {
  readonly #shared = new Map<string, SharedStream>();
  /**
   * Maps each job that was pushed to a worker behind a proxy to that worker's liveness tracker. When the job is completed or
   * failed, the tracker learns that the worker is alive.
   */
  readonly #unreported = new BoundedMap<GivenKey, UnreportedJobs>(MAX_TRACKED_PUSHED_JOBS);
  #open = 0;
  #closed = false;

  constructor(
    private readonly bus: Bus,
    private readonly runtime: Runtime,
    private readonly secrets: Pick<JobSecrets, 'activated' | 'inject'>,
    private readonly feeds: Pick<StreamFeeds, 'add' | 'reported'>,
    private readonly outstanding: Pick<OutstandingJobs, 'add' | 'reported'>,
    private readonly observer?: GatewayObserver,
    private readonly addTraceContext = traceContextAdder(undefined),
  ) {}

  /** The number of open streams to the brokers. */
  get sharedStreams(): number {
    return this.#shared.size;
  }

  /** The number of open client streams. */
  get openStreams(): number {
    return this.#open;
  }

  /** Returns each shared stream's specification and its number of clients. */
  all(): readonly { readonly spec: JobStreamSpec; readonly clients: number }[] {
    return [...this.#shared.values()].map(({ spec, clients }) => ({ spec, clients: clients.length }));
  }

  /** Pushes jobs to the client until it disconnects. Returns the function to call when it disconnects. */
  serve(request: StreamRequest, client: JobStreamClient): () => void {
    if (this.#closed) {
      client.fail(shuttingDown());
      return nothingToDo;
    }
    if (this.#open >= MAX_OPEN_JOB_STREAMS) {
      client.fail(tooManyJobStreams());
      return nothingToDo;
    }
    const spec = specOf(request);
    const identity = identityOf(spec);
    const unreported =
      client.isProxied === true ? new UnreportedJobs(spec.timeoutMs, this.runtime) : undefined;
    const streamed = new StreamedClient(client, this.runtime, unreported);
    try {
      const { clients } = this.#streamOf(identity, spec);
      clients.push(streamed);
      this.observer?.jobStreamChanged(clients.length);
    } catch (error) {
      client.fail(streamRegistrationFailed(messageOf(error)));
      return nothingToDo;
    }
    this.#open += 1;
    const stopFeeding = this.feeds.add({
      request: { ...request, fetchesBusinessIds: true, maxJobs: 0, waitMs: Infinity },
      streamed,
      deliver: (job) => this.#deliverPolled(streamed, job),
    });
    return () => {
      stopFeeding();
      this.#leave(identity, client);
    };
  }

  /** Records that a worker has completed or failed a job, or thrown an error for it, which shows that the worker is alive. */
  reported(jobKey: GivenKey): void {
    this.#unreported.get(jobKey)?.reported();
    this.#unreported.delete(jobKey);
    this.feeds.reported(jobKey);
    this.outstanding.reported(jobKey);
  }

  /** Takes no more jobs from the brokers, and refuses new streams. Clients keep their streams, to read the jobs on their way. */
  stopHandingOut(): void {
    this.#closed = true;
    for (const { handle } of this.#shared.values()) handle.close();
  }

  /** Ends all streams and refuses new ones. */
  close(): void {
    this.stopHandingOut();
    for (const { clients, queue } of this.#shared.values()) {
      for (const { client } of clients.splice(0)) client.fail(shuttingDown());
      queue.drain();
    }
    this.#shared.clear();
    this.#open = 0;
  }

  #streamOf(identity: string, spec: JobStreamSpec): SharedStream {
    const known = this.#shared.get(identity);
    if (known !== undefined) return known;
    const clients: StreamedClient[] = [];
    const queue = new PushQueue(clients, this.runtime);
    const handle = this.bus.openJobStream({ ...spec, fetchesBusinessIds: true }, (pushed) =>
      this.#prepareAndPush(queue, this.addTraceContext(pushed), spec),
    );
    const stream = { spec, clients, queue, handle };
    this.#shared.set(identity, stream);
    return stream;
  }

  #prepareAndPush(queue: PushQueue, pushed: PushedJob, { timeoutMs }: JobStreamSpec): Promise<boolean> {
    this.secrets.activated(pushed);
    this.outstanding.add(pushed.key);
    if (!needsSecrets(pushed)) return this.#push(queue, pushed, timeoutMs);
    // If `inject` yields no job, it has failed and has already returned the job to the broker. The result is then true (taken),
    // so that the job is not returned a second time.
    return this.secrets.inject(pushed).then((job) => job === undefined || this.#push(queue, job, timeoutMs));
  }

  async #push(queue: PushQueue, { key, job }: PushedJob, leaseMs: number): Promise<boolean> {
    const deadlineMs = this.runtime.monotonicMs() + Math.min(MAX_PUSH_WAIT_MS, leaseMs * MAX_PUSH_WAIT_SHARE);
    const activated = activatedJob(key, job);
    const isDelivered = await new Promise<boolean>((resolve) => {
      const assign = (client: StreamedClient | undefined): void => {
        if (client?.unreported !== undefined) this.#unreported.set(key, client.unreported);
        resolve(client?.deliver(activated) ?? false);
      };
      queue.add({ deadlineMs, assign });
    });
    queue.drain();
    this.observer?.jobPushed(isDelivered);
    return isDelivered;
  }

  async #deliverPolled(client: StreamedClient, { key, job, businessId }: PolledJob): Promise<boolean> {
    this.outstanding.add(key);
    if (client.unreported !== undefined) this.#unreported.set(key, client.unreported);
    const isDelivered = await client.deliver(activatedJob(key, job, businessId));
    this.observer?.jobPushed(isDelivered);
    return isDelivered;
  }

  #leave(identity: string, client: JobStreamClient): void {
    const stream = this.#shared.get(identity);
    const index = stream?.clients.findIndex((each) => each.client === client) ?? -1;
    if (stream === undefined || index === -1) return;
    stream.clients.splice(index, 1);
    this.#open -= 1;
    this.observer?.jobStreamChanged(stream.clients.length);
    if (stream.clients.length > 0) return;
    this.#shared.delete(identity);
    stream.handle.close();
  }
}

function specOf(request: StreamRequest): JobStreamSpec {
  const { jobType, worker, timeoutMs, fetchVariables, tenantIds, restriction, withLease } = request;
  return {
    jobType,
    worker,
    timeoutMs,
    fetchVariables,
    tenantIds,
    processIds: restriction?.processIds,
    withLease,
  };
}

/**
 * Returns a key that is equal for streams that can be shared: same type, worker, timeout, variables, tenants, processes and lease
 * mode.
 */
function identityOf({
  jobType,
  worker,
  timeoutMs,
  fetchVariables,
  tenantIds,
  processIds,
  withLease,
}: JobStreamSpec): string {
  return JSON.stringify([jobType, worker, timeoutMs, fetchVariables, tenantIds, processIds, withLease]);
}

const nothingToDo = (): void => undefined;
