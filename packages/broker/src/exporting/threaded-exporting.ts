/** The exporters of one partition on an exporting thread, as the partition sees them. */
import type { FromExporting, ToExporting } from './exporter-thread-messages.js';
import type { ExportingHost } from './exporting-host.js';
import type { ExportingObserver } from './exporting-observer.js';
import type { PausablePhase } from './pause-file.js';

/** The way to the thread, which other partitions may share. */
export interface ExportingLink {
  send(message: ToExporting): void;
  /** Resolves when the exporters are closed, or were cut off. */
  close(): Promise<void>;
}

export class ThreadedExporting implements ExportingHost {
  /** At most one notice is on its way: the thread may be slower than the log. */
  #noticeUnderWay = false;
  #latestCommitted: number | undefined;
  #metrics: readonly object[] = [];
  /** Who waits for a retry of refused records, by its id. */
  readonly #retries = new Map<number, (failure: string | undefined) => void>();
  #lastRetryId = 0;

  constructor(
    private readonly link: ExportingLink,
    private readonly observer: ExportingObserver,
  ) {}

  notifyCommitted(position: number): void {
    if (this.#noticeUnderWay) {
      this.#latestCommitted = position;
    } else {
      this.#noticeUnderWay = true;
      this.link.send({ kind: 'committed', position });
    }
  }

  setPhase(phase: PausablePhase): void {
    this.link.send({ kind: 'phase', phase });
  }

  giveUp(exporterId: string): void {
    this.link.send({ kind: 'giveUp', exporterId });
  }

  metrics(): Promise<readonly object[]> {
    return Promise.resolve(this.#metrics);
  }

  async close(): Promise<void> {
    await this.link.close();
    this.failRetries('The exporter has stopped.');
  }

  retryRefused(exporterId: string, lines: readonly string[]): Promise<void> {
    const id = ++this.#lastRetryId;
    return new Promise((resolve, reject) => {
      this.#retries.set(id, (failure) => (failure === undefined ? resolve() : reject(new Error(failure))));
      this.link.send({ kind: 'retryRefused', id, exporterId, lines });
    });
  }

  /** The thread will not answer any more. */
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
    } else if (message.kind === 'committedSeen') {
      const position = this.#latestCommitted;
      this.#noticeUnderWay = false;
      this.#latestCommitted = undefined;
      if (position !== undefined) this.notifyCommitted(position);
    }
  }
}
