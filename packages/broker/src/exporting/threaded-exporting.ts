/** The exporters of one partition on an exporting thread, as the partition sees them. */
import type { ExporterOperation } from '@grevy/management';
import type { Timer } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { COMMITTED_NOTICE_DELAY_MS } from '../limits.js';
import type { FromExporting, ToExporting } from './exporter-thread-messages.js';
import type { ExportingHost } from './exporting-host.js';
import type { ExportingObserver } from './exporting-observer.js';
import type { PausablePhase } from './pause-file.js';

/** A partition's connection to the exporting thread. Other partitions may share that thread. */
export interface ExportingLink {
  send(message: ToExporting): void;
  /** Resolves when the exporters are closed, or were cut off. */
  close(): Promise<void>;
}

export class ThreadedExporting implements ExportingHost {
  /** Whether a `committed` message is unacknowledged. Only a reader can cause a second, because the thread may be slower than the log. */
  #noticeUnderWay = false;
  /** The latest committed position that has not been sent to the thread yet. */
  #latestCommitted: number | undefined;
  #noticeDelay: Timer | undefined;
  /** Whether a reader waits for the next commit, which is then sent without a delay. */
  #isRequested = false;
  #metrics: readonly object[] = [];
  /** The callbacks of the pending retries of refused records, by retry ID. */
  readonly #retries = new Map<number, (failure: string | undefined) => void>();
  #lastRetryId = 0;

  constructor(
    private readonly link: ExportingLink,
    private readonly observer: ExportingObserver,
  ) {}

  notifyCommitted(position: number): void {
    this.#latestCommitted = position;
    if (this.#isRequested) return this.#sendNotice();
    if (this.#noticeUnderWay || this.#noticeDelay !== undefined) return;
    this.#noticeDelay = SYSTEM_RUNTIME.after(COMMITTED_NOTICE_DELAY_MS, () => this.#sendDelayedNotice());
  }

  setPhase(phase: PausablePhase): void {
    this.#sendDelayedNotice();
    this.link.send({ kind: 'phase', phase });
  }

  giveUp(exporterId: string): void {
    this.link.send({ kind: 'giveUp', exporterId });
  }

  metrics(): Promise<readonly object[]> {
    return Promise.resolve(this.#metrics);
  }

  async close(): Promise<void> {
    this.#sendDelayedNotice();
    await this.link.close();
    this.failRetries('The exporter has stopped.');
  }

  operateExporter(operation: ExporterOperation): Promise<void> {
    const id = ++this.#lastRetryId;
    return new Promise((resolve, reject) => {
      this.#retries.set(id, (failure) => (failure === undefined ? resolve() : reject(new Error(failure))));
      this.link.send({ kind: 'operateExporter', id, operation });
    });
  }

  /** Fails all pending retries, because the thread will no longer respond. */
  failRetries(reason: string): void {
    for (const settle of this.#retries.values()) settle(reason);
    this.#retries.clear();
  }

  receive(message: FromExporting): void {
    if (message.kind === 'status') {
      this.observer.onStatus(message.status);
    } else if (message.kind === 'metrics') {
      this.#metrics = message.metrics;
    } else if (message.kind === 'log') {
      this.observer.log(message.line);
    } else if (message.kind === 'retried') {
      this.#retries.get(message.id)?.(message.failure);
      this.#retries.delete(message.id);
    } else if (message.kind === 'recordsRequested') {
      this.#isRequested = true;
      this.#sendNotice();
    } else if (message.kind === 'committedSeen') {
      this.#noticeUnderWay = false;
      if (this.#latestCommitted !== undefined) this.notifyCommitted(this.#latestCommitted);
    }
  }

  #sendDelayedNotice(): void {
    if (this.#noticeDelay !== undefined) this.#sendNotice();
  }

  #sendNotice(): void {
    const position = this.#latestCommitted;
    if (position === undefined) return;
    this.#noticeDelay?.cancel();
    this.#isRequested = false;
    this.#noticeDelay = undefined;
    this.#latestCommitted = undefined;
    this.#noticeUnderWay = true;
    this.link.send({ kind: 'committed', position });
  }
}
