/**
 * A client's end of a job stream, and whether it takes jobs now. One that stands still, at a breakpoint or on a laptop that
 * sleeps, keeps its connection but must not get job after job, each locked until its lease ends.
 */
import type { Runtime } from '@grevy/protocol';
import type { ActivatedJob } from '../grpc/messages.js';
import type { GrpcError } from '../grpc/status.js';
import { MAX_PUSH_RECEIPT_MS, MAX_READING_PAUSE_MS } from '../limits.js';
import { ReadingPace } from './reading-pace.js';
import type { UnreportedJobs } from './unreported-jobs.js';

export interface JobStreamClient {
  readonly gone: boolean;
  /** Bytes that its connection has not taken yet. */
  readonly unreadBytes: number;
  /** Whether a proxy reads in its place. */
  readonly isProxied?: boolean;
  /** Resolves when the client has the job; to false when it was gone before. */
  deliver(job: ActivatedJob): Promise<boolean>;
  fail(error: GrpcError): void;
}

export class StreamedClient {
  /** When each job was sent that the client has not read yet; the oldest first. */
  readonly #sent = new Set<{ readonly atMs: number }>();
  readonly #pace = new ReadingPace();

  /** @param unreported only for a client behind a proxy */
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

  /** Whether all its unread jobs were sent only just now, so that a full buffer says nothing about the worker yet. */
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
