/**
 * Runs the exporters of partitions in a worker thread, so that a slow exporter never slows processing (ADR 26).
 *
 * Invariants:
 * 1. The thread begins with its first partition and ends with its last.
 * 2. Every `open` and every `close` settles, even if the thread crashes.
 */
import type { ResourceLimits, Worker } from 'node:worker_threads';
import { messageOf } from '@grevy/protocol/message-of';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type {
  ExporterThreadData,
  FromExporterThread,
  FromExporting,
  ToExporterThread,
} from './exporter-thread-messages.js';
import { startExporterWorker } from './exporter-worker.js';
import type { ExportingHost } from './exporting-host.js';
import type { ExportingObserver } from './exporting-observer.js';
import { ThreadedExporting } from './threaded-exporting.js';

/** Receives the thread's messages about one partition. */
interface Listener {
  receive(message: FromExporting): void;
  /** Called when the thread has ended while the partition was still using it. */
  died(reason: string): void;
}

export class ExporterThread {
  #running: RunningThread | undefined;

  constructor(private readonly limits?: ResourceLimits) {}

  /**
   * Waits until the exporters of a partition are open.
   * @param onDeath called when the thread ends by itself
   * @throws {Error} with the reason why the exporters could not be opened
   */
  async open(
    data: ExporterThreadData,
    observer: ExportingObserver,
    onDeath: (reason: string) => void,
  ): Promise<ExportingHost> {
    const { partitionId, timing } = data.start;
    if (this.#running?.isInUse !== true) this.#running = new RunningThread(this.limits);
    const thread = this.#running;
    const exporting: ThreadedExporting = new ThreadedExporting(
      {
        send: (message) => thread.send({ kind: 'tell', partitionId, message }),
        close: () => thread.close(partitionId, exporting, timing.closeTimeoutMs),
      },
      observer,
    );
    try {
      await thread.open(data, exporting, onDeath);
      return exporting;
    } catch (error) {
      await thread.abandon(partitionId);
      throw error;
    }
  }
}

class RunningThread {
  readonly #worker: Worker;
  readonly #ended: Promise<unknown>;
  readonly #listeners = new Map<number, Listener>();

  constructor(resourceLimits: ResourceLimits | undefined) {
    this.#worker = startExporterWorker(resourceLimits);
    this.#ended = new Promise((resolve) => this.#worker.once('exit', resolve));
    this.#worker.on('message', ({ partitionId, message }: FromExporterThread) => {
      this.#listeners.get(partitionId)?.receive(message);
    });
    this.#worker.on('error', (error) => {
      this.#died(`The exporting thread failed: ${messageOf(error)}`);
    });
    this.#worker.once('exit', (code) => this.#died(`The exporting thread ended with code ${code}.`));
  }

  get isInUse(): boolean {
    return this.#listeners.size > 0;
  }

  send(order: ToExporterThread): void {
    this.#worker.postMessage(order);
  }

  open(data: ExporterThreadData, exporting: ThreadedExporting, onDeath: Listener['died']): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#listeners.set(data.start.partitionId, {
        receive: (message) => {
          if (message.kind === 'opened') resolve();
          else if (message.kind === 'openFailed') reject(new Error(message.message));
          else exporting.receive(message);
        },
        died: (reason) => {
          reject(new Error(reason));
          exporting.failRetries(reason);
          onDeath(reason);
        },
      });
      this.send({ kind: 'open', data });
    });
  }

  /** Removes a partition whose exporters could not be opened, and ends the thread if no other partition uses it. */
  async abandon(partitionId: number): Promise<void> {
    this.#listeners.delete(partitionId);
    if (!this.isInUse) await this.#worker.terminate();
  }

  async close(partitionId: number, exporting: ThreadedExporting, timeoutMs: number): Promise<void> {
    // An exporter that hangs must not keep the process from stopping.
    const timer = SYSTEM_RUNTIME.after(timeoutMs, () => void this.#worker.terminate());
    if (this.#listeners.has(partitionId)) await this.#untilClosed(partitionId, exporting);
    this.#listeners.delete(partitionId);
    if (!this.isInUse) {
      this.send({ kind: 'end' });
      await this.#ended;
    }
    timer.cancel();
  }

  #untilClosed(partitionId: number, exporting: ThreadedExporting): Promise<void> {
    return new Promise((resolve) => {
      this.#listeners.set(partitionId, {
        receive: (message) => (message.kind === 'closed' ? resolve() : exporting.receive(message)),
        died: () => resolve(),
      });
      this.send({ kind: 'tell', partitionId, message: { kind: 'close' } });
    });
  }

  #died(reason: string): void {
    const listeners = [...this.#listeners.values()];
    this.#listeners.clear();
    for (const listener of listeners) listener.died(reason);
  }
}
