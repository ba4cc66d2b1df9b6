/** The server's handle on the PostgreSQL export. The work runs on a separate thread, so this code never waits for PostgreSQL. */
import { isDeepStrictEqual } from 'node:util';
import { Worker } from 'node:worker_threads';
import type { Timer } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { afterAligned, SYSTEM_RUNTIME } from '@grevy/runtime';
import { POLL_PERIOD_MS, THREAD_RESTART_PAUSE_MS, YOUNG_GENERATION_MB } from '../limits.js';
import type { ExportSettings } from '../settings.js';
import type {
  AttachedFile,
  FromThread,
  HostedPartition,
  LogLine,
  PartitionReport,
  ToThread,
} from './messages.js';

export interface ExportHost {
  /** The partitions that are open on this broker. */
  partitions(): readonly HostedPartition[];
  /** Queries the installation id from the read model of partition 1, which may be on another broker. */
  installation(): Promise<string | undefined>;
  log(line: LogLine): void;
}

export class PostgresqlExport {
  readonly #files = new Map<string, AttachedFile>();
  readonly #reports = new Map<number, PartitionReport>();
  /** The callbacks that wait for the thread to close a file, keyed by the file's name. The empty name means all files. */
  readonly #closing = new Map<string, () => void>();
  #poll = this.#pollLater();
  /** The export thread, or undefined after it has ended. */
  #worker: Worker | undefined;
  #restart: Timer | undefined;
  #sentPartitions = '';
  #isClosed = false;

  constructor(
    private settings: ExportSettings,
    private readonly host: ExportHost,
  ) {
    this.#startThread();
  }

  /** Returns the partition's latest report, or undefined before its first export attempt. */
  reportOf(partitionId: number): PartitionReport | undefined {
    if (this.#worker !== undefined || this.#isClosed) return this.#reports.get(partitionId);
    return {
      partitionId,
      exportedPosition: undefined,
      isCopying: false,
      problem: 'The thread of the export has failed.',
    };
  }

  attach(file: AttachedFile): void {
    this.#files.set(file.file, file);
    this.#send({ kind: 'attach', ...file });
  }

  /** Resolves when the thread has closed the file, which may then be replaced or deleted. */
  async detach(file: string): Promise<void> {
    const partitionId = this.#files.get(file)?.partitionId;
    this.#files.delete(file);
    await this.#untilClosed(file, { kind: 'detach', file });
    if (partitionId !== undefined) this.#reports.delete(partitionId);
  }

  /** Replaces the thread by one with other settings. It goes on where the old one was, as after a crash. */
  async configure(settings: ExportSettings): Promise<void> {
    if (isDeepStrictEqual(settings, this.settings)) return;
    this.settings = settings;
    await this.#worker?.terminate();
    if (this.#isClosed || this.#worker !== undefined) return;
    this.#restart?.cancel();
    this.#startThread();
  }

  /** Stops the export. The caller should close the partitions first, so that their last changes are exported. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#poll.cancel();
    this.#restart?.cancel();
    await this.#untilClosed('', { kind: 'close' });
    await this.#worker?.terminate();
  }

  #startThread(): void {
    const worker = new Worker(new URL('./postgresql-thread-main.js', import.meta.url), {
      workerData: this.settings,
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    });
    worker.on('message', (message: FromThread) => this.#receive(message));
    worker.on('error', (error) => {
      const message = `The thread of the export to PostgreSQL has failed, and is restarted: ${messageOf(error)}`;
      this.host.log({ level: 'error', partitionId: undefined, message });
    });
    worker.on('exit', () => {
      this.#worker = undefined;
      for (const resolve of this.#closing.values()) resolve();
      if (!this.#isClosed)
        this.#restart = SYSTEM_RUNTIME.after(THREAD_RESTART_PAUSE_MS, () => this.#startThread());
    });
    this.#worker = worker;
    this.#sentPartitions = '';
    for (const file of this.#files.values()) this.attach(file);
  }

  #receive(message: FromThread): void {
    switch (message.kind) {
      case 'log':
        return this.host.log(message);
      case 'report':
        this.#reports.set(message.report.partitionId, message.report);
        return;
      case 'detached':
        return this.#closing.get(message.file)?.();
      case 'closed':
        return this.#closing.get('')?.();
      case 'needsInstallation':
        // A failure is ignored, because partition 1 may just have no leader. The export thread asks again on its next attempt.
        this.host.installation().then(
          (installation) => this.#send({ kind: 'installation', installation }),
          () => undefined,
        );
    }
  }

  #pollLater(): Timer {
    return afterAligned(SYSTEM_RUNTIME, POLL_PERIOD_MS, () => {
      this.#poll = this.#pollLater();
      this.#sendPartitions();
    });
  }

  #sendPartitions(): void {
    const partitions = this.host.partitions();
    const text = JSON.stringify(partitions);
    if (text !== this.#sentPartitions) this.#send({ kind: 'partitions', partitions });
    this.#sentPartitions = text;
  }

  async #untilClosed(name: string, message: ToThread): Promise<void> {
    if (this.#worker === undefined) return;
    await new Promise<void>((resolve) => {
      this.#closing.set(name, resolve);
      this.#send(message);
    });
    this.#closing.delete(name);
  }

  #send(message: ToThread): void {
    this.#worker?.postMessage(message);
  }
}
