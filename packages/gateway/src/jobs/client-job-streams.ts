/**
 * Streams of pushed jobs (spec 01 §4.3, spec 13 §5). Clients that want exactly the same share one stream of the bus.
 *
 * Invariant: a job is taken by exactly one client, or by none, and then the broker learns it at once: also when the client
 * is gone before it has read the job. A client that reads too slowly takes none.
 */
import type { Bus, JobStreamHandle, JobStreamSpec, PushedJob, Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { BoundedMap } from '@grevy/runtime';
import { shuttingDown, streamRegistrationFailed, tooManyJobStreams } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import type { GatewayObserver } from '../observer.js';
import { MAX_OPEN_JOB_STREAMS, MAX_TRACKED_PUSHED_JOBS } from '../limits.js';
import { type JobSecrets, needsSecrets } from '../secrets/job-secrets.js';
import { activatedJob } from './activated-job.js';
import { StreamedClient, type JobStreamClient } from './streamed-client.js';
import { traceContextAdder } from './trace-context.js';
import { UnreportedJobs } from './unreported-jobs.js';

interface SharedStream {
  readonly spec: JobStreamSpec;
  /** An array, because every push picks one at random. */
  readonly clients: StreamedClient[];
  readonly handle: JobStreamHandle;
}

/** Share of its lease after which a job that did not arrive is left to the end of the lease. */
const LATEST_YIELD = 0.5;

export class ClientJobStreams {
  readonly #shared = new Map<string, SharedStream>();
  /** By the keys of the jobs that were pushed to workers behind a proxy. */
  readonly #unreported = new BoundedMap<GivenKey, UnreportedJobs>(MAX_TRACKED_PUSHED_JOBS);
  #open = 0;
  #closed = false;

  constructor(
    private readonly bus: Bus,
    private readonly runtime: Runtime,
    private readonly secrets: Pick<JobSecrets, 'inject'>,
    private readonly observer?: GatewayObserver,
    private readonly addTraceContext = traceContextAdder(undefined),
  ) {}

  /** Streams of the bus that are open now. */
  get sharedStreams(): number {
    return this.#shared.size;
  }

  /** Client streams that are open now. */
  get openStreams(): number {
    return this.#open;
  }

  /** Which jobs are streamed now, and to how many clients. */
  all(): readonly { readonly spec: JobStreamSpec; readonly clients: number }[] {
    return [...this.#shared.values()].map(({ spec, clients }) => ({ spec, clients: clients.length }));
  }

  /** Pushes jobs to the client until it goes away. Returns what to call when it does. */
  serve(spec: JobStreamSpec, client: JobStreamClient): () => void {
    if (this.#closed) {
      client.fail(shuttingDown());
      return nothingToDo;
    }
    if (this.#open >= MAX_OPEN_JOB_STREAMS) {
      client.fail(tooManyJobStreams());
      return nothingToDo;
    }
    const identity = identityOf(spec);
    try {
      const { clients } = this.#streamOf(identity, spec);
      const unreported =
        client.isProxied === true ? new UnreportedJobs(spec.timeoutMs, this.runtime) : undefined;
      clients.push(new StreamedClient(client, this.runtime, unreported));
      this.observer?.jobStreamChanged(clients.length);
    } catch (error) {
      client.fail(streamRegistrationFailed(messageOf(error)));
      return nothingToDo;
    }
    this.#open += 1;
    return () => this.#leave(identity, client);
  }

  /** The worker of a job has shown that it is alive. */
  reported(jobKey: GivenKey): void {
    this.#unreported.get(jobKey)?.reported();
    this.#unreported.delete(jobKey);
  }

  /** Ends every stream and takes no more. */
  close(): void {
    this.#closed = true;
    for (const { clients, handle } of this.#shared.values()) {
      handle.close();
      for (const { client } of clients) client.fail(shuttingDown());
    }
    this.#shared.clear();
    this.#open = 0;
  }

  #streamOf(identity: string, spec: JobStreamSpec): SharedStream {
    const known = this.#shared.get(identity);
    if (known !== undefined) return known;
    const clients: StreamedClient[] = [];
    const handle = this.bus.openJobStream({ ...spec, fetchesBusinessIds: true }, (pushed) =>
      this.#prepareAndPush(clients, this.addTraceContext(pushed), spec),
    );
    const stream = { spec, clients, handle };
    this.#shared.set(identity, stream);
    return stream;
  }

  #prepareAndPush(
    clients: readonly StreamedClient[],
    pushed: PushedJob,
    { withLease, timeoutMs }: JobStreamSpec,
  ): Promise<boolean> {
    // A broker of an older version gives no lease, and a worker that has asked for one must not work without it.
    if (withLease === true && pushed.job.leaseToken === '') return Promise.resolve(false);
    if (!needsSecrets(pushed)) return this.#push(clients, pushed, timeoutMs);
    // A job that has been given back for its secrets must not be yielded too.
    return this.secrets
      .inject(pushed)
      .then((job) => job === undefined || this.#push(clients, job, timeoutMs));
  }

  async #push(
    clients: readonly StreamedClient[],
    { key, job }: PushedJob,
    leaseMs: number,
  ): Promise<boolean> {
    const client = anyTaking(clients, this.runtime.random());
    if (client?.unreported !== undefined) this.#unreported.set(key, client.unreported);
    const startMs = this.runtime.monotonicMs();
    const isTaken =
      client !== undefined &&
      ((await client.deliver(activatedJob(key, job))) ||
        // A job that is yielded so late could already belong to another worker.
        this.runtime.monotonicMs() - startMs > leaseMs * LATEST_YIELD);
    this.observer?.jobPushed(isTaken);
    return isTaken;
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

/**
 * A client that takes jobs now, and if possible one that keeps up with them; undefined if none does.
 * @param random which one is asked first, from 0 to below 1
 */
function anyTaking(clients: readonly StreamedClient[], random: number): StreamedClient | undefined {
  const first = Math.floor(random * clients.length);
  let behind: StreamedClient | undefined;
  for (let step = 0; step < clients.length; step++) {
    const client = clients[(first + step) % clients.length];
    if (client?.takesJobs !== true) continue;
    if (client.unreported?.isBehind !== true) return client;
    behind ??= client;
  }
  return behind;
}

/** Equal for streams that may be shared: same type, worker, timeout, variables, tenants, processes and leases. */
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
