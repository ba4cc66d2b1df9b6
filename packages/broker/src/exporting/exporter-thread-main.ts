/** The entry point of an exporting thread. It starts the exporters of partitions and relays their messages. */
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';
import type { ExportingStatus } from '@grevy/management';
import { messageOf } from '@grevy/protocol/message-of';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import {
  COMMITTED_NOTICE_PERIOD_MS,
  EXPORTER_METRICS_PERIOD_MS,
  EXPORTING_STATUS_PERIOD_MS,
} from '../limits.js';
import { ExporterMetricsRegistry } from './exporter-metrics-registry.js';
import type {
  ExporterThreadData,
  FromExporterThread,
  FromExporting,
  ToExporterThread,
  ToExporting,
} from './exporter-thread-messages.js';
import type { ExporterWorkerData } from './exporter-worker.js';
import { startFromDirectories } from './exporting-host.js';
import type { PartitionExporting } from './partition-exporting.js';

class ExportingOfPartition {
  /** The partition's exporters; undefined until they have been opened. */
  #exporting: PartitionExporting | undefined;
  #isClosed = false;
  #unsentStatus: ExportingStatus | undefined;
  #sentStatusMs = -Infinity;

  constructor(private readonly send: (message: FromExporting) => void) {}

  async open({ start, directories }: ExporterThreadData): Promise<void> {
    const metrics = new ExporterMetricsRegistry(start.partitionId);
    try {
      this.#exporting = await startFromDirectories(start, directories, metrics, {
        onStatus: (status) => this.#statusIs(status),
        log: (line) => this.send({ kind: 'log', line }),
        onRecordsRequested: () => this.send({ kind: 'recordsRequested' }),
      });
      this.send({ kind: 'opened' });
      void this.#sendAgainAndAgain(metrics);
    } catch (error) {
      this.send({ kind: 'openFailed', message: messageOf(error) });
    }
  }

  receive(message: ToExporting): void {
    switch (message.kind) {
      case 'committed':
        this.#exporting?.notifyCommitted(message.position);
        SYSTEM_RUNTIME.after(COMMITTED_NOTICE_PERIOD_MS, () => this.send({ kind: 'committedSeen' }));
        break;
      case 'phase':
        this.#exporting?.setPhase(message.phase);
        break;
      case 'giveUp':
        this.#exporting?.giveUp(message.exporterId);
        break;
      case 'operateExporter':
        void this.#operateExporter(message);
        break;
      case 'close':
        void this.#close();
        break;
    }
  }

  async #operateExporter({
    id,
    operation,
  }: Extract<ToExporting, { kind: 'operateExporter' }>): Promise<void> {
    try {
      await this.#exporting?.operateExporter(operation);
      this.send({ kind: 'retried', id, failure: undefined });
    } catch (error) {
      this.send({ kind: 'retried', id, failure: messageOf(error) });
    }
  }

  async #close(): Promise<void> {
    try {
      await this.#exporting?.close();
    } finally {
      this.#isClosed = true;
      this.#sendStatus();
      this.send({ kind: 'closed' });
    }
  }

  /** Sends only the latest status in each period, because a message costs both threads as much as exporting ten records. */
  #statusIs(status: ExportingStatus): void {
    if (this.#unsentStatus === undefined) {
      const waitMs = this.#sentStatusMs + EXPORTING_STATUS_PERIOD_MS - SYSTEM_RUNTIME.monotonicMs();
      if (waitMs <= 0) SYSTEM_RUNTIME.defer(() => this.#sendStatus());
      else SYSTEM_RUNTIME.after(waitMs, () => this.#sendStatus());
    }
    this.#unsentStatus = status;
  }

  #sendStatus(): void {
    if (this.#unsentStatus === undefined) return;
    this.send({ kind: 'status', status: this.#unsentStatus });
    this.#unsentStatus = undefined;
    this.#sentStatusMs = SYSTEM_RUNTIME.monotonicMs();
  }

  async #sendAgainAndAgain(metrics: ExporterMetricsRegistry): Promise<void> {
    if (this.#isClosed) return;
    this.send({ kind: 'metrics', metrics: await metrics.snapshot() });
    SYSTEM_RUNTIME.after(EXPORTER_METRICS_PERIOD_MS, () => void this.#sendAgainAndAgain(metrics));
  }
}

const port = parentPort;
if (port === null) throw new Error('This module is the entry of a worker thread.');

const { preload } = workerData as ExporterWorkerData;
// A failed preload is ignored here. The error is reported when a partition opens that exporter.
if (preload !== undefined) import(pathToFileURL(preload).href).catch(() => undefined);

const partitions = new Map<number, ExportingOfPartition>();

port.on('message', (order: ToExporterThread) => {
  switch (order.kind) {
    case 'open': {
      const { partitionId } = order.data.start;
      const partition = new ExportingOfPartition((message) => {
        port.postMessage({ partitionId, message } satisfies FromExporterThread);
      });
      partitions.set(partitionId, partition);
      void partition.open(order.data);
      break;
    }
    case 'tell':
      partitions.get(order.partitionId)?.receive(order.message);
      break;
    case 'end':
      port.close();
      break;
  }
});
