/**
 * Decides whether the client of a job stream can take jobs now. A paused client, at a breakpoint or on a sleeping laptop, keeps
 * its connection, but must get no more jobs, because each would stay locked until its lease ends.
 */
import type { Runtime } from '@grevy/protocol';
import type { ActivatedJob } from '../grpc/messages.js';
import type { GrpcError } from '../grpc/status.js';
import { MAX_PUSH_RECEIPT_MS, MAX_READING_PAUSE_MS } from '../limits.js';
import { ReadingPace } from './reading-pace.js';
import type { UnreportedJobs } from './unreported-jobs.js';

export interface JobStreamClient {
  readonly gone: boolean;
  /** The number of bytes that were sent to the client and that its connection has not accepted yet. */
  readonly unreadBytes: number;
  /** Whether the client is behind a proxy, which reads the stream on its behalf. */
  readonly isProxied?: boolean;
  /** Sends a job. Resolves to true when the client has received it, or to false if the client disconnected first. */
  deliver(job: ActivatedJob): Promise<boolean>;
  fail(error: GrpcError): void;
}

export class StreamedClient {
  /** The send times of the jobs that the client has not read yet, oldest first. */
  readonly #sent = new Set<{ readonly atMs: number }>();
  readonly #pace = new ReadingPace();

  /**
   * Wraps the client of a job stream.
   * @param unreported tracks the sent jobs for which the worker has reported no result yet; only given for a client behind a
   * proxy
   */
  constructor(
    readonly client: JobStreamClient,
    private readonly runtime: Runtime,
    readonly unreported?: UnreportedJobs,
  ) {}

  get takesJobs(): boolean {
    const { gone, unreadBytes } = this.client;
    if (gone || this.unreported?.isSilent === true) return false;
    const nowMs = this.runtime.monotonicMs();
    const [oldest] = this.#sent;
    if (oldest !== undefined && nowMs - oldest.atMs > MAX_PUSH_RECEIPT_MS) return false;
    return unreadBytes <= this.#pace.allowedUnreadBytes(nowMs);
  }

  /** Whether all of the client's unread jobs were sent very recently, so that a full buffer does not yet mean that it is slow. */
  get mayTakeJobsSoon(): boolean {
    const [oldest] = this.#sent;
    if (oldest === undefined || this.client.gone || this.unreported?.isSilent === true) return false;
    return this.runtime.monotonicMs() - oldest.atMs < MAX_READING_PAUSE_MS;
  }

  async deliver(job: ActivatedJob): Promise<boolean> {
    const sent = { atMs: this.runtime.monotonicMs() };
    this.#sent.add(sent);
    this.unreported?.pushed();
    try {
      const isRead = await this.client.deliver(job);
      if (isRead) this.#pace.read(job.variables.length, this.runtime.monotonicMs());
      return isRead;
    } finally {
      this.#sent.delete(sent);
    }
  }
}
