/** Exporting of a log in memory, in virtual time: hours pass in a moment. */
import { setImmediate } from 'node:timers/promises';
import type { BatchExporter, BatchResult, Exporter, ExporterController } from '@grevy/exporter-api';
import type { ExportingStatus } from '@grevy/management';
import { VirtualRuntime } from '@grevy/runtime';
import { onTestFinished } from 'vitest';
import { ExporterMetricsRegistry } from '../../src/exporting/exporter-metrics-registry.js';
import { DEFAULT_EXPORTING_TIMING } from '../../src/exporting/exporting-timing.js';
import type { LoadedExporter } from '../../src/exporting/load-exporter.js';
import {
  PartitionExporting,
  type PartitionExportingOptions,
} from '../../src/exporting/partition-exporting.js';
import { MemoryPositionStore } from '../../src/exporting/position-store.js';
import type { RefusalPolicy } from '../../src/exporting/refusal-policy.js';
import type { RefusedEntry } from '../../src/exporting/refused-records.js';
import { appendRecords } from '@grevy/test-support/broker/exporting-partition';
import { MemoryLog } from './memory-log.js';

export interface SimulatedExporter {
  readonly id: string;
  readonly exporter: Exporter | BatchExporter;
  readonly refusal?: RefusalPolicy;
  readonly isCustom?: boolean;
  readonly isProjection?: boolean;
}

export class SimulatedExporting {
  readonly runtime = new VirtualRuntime();
  readonly log = new MemoryLog();
  readonly positions = new MemoryPositionStore();
  readonly refused: RefusedEntry[] = [];
  readonly logLines: string[] = [];
  #exporting: PartitionExporting | undefined;

  async append(count: number): Promise<void> {
    await appendRecords(this.log, count);
    this.#exporting?.notifyCommitted(this.log.lastPosition);
  }

  async start(
    exporters: readonly SimulatedExporter[],
    options: Partial<PartitionExportingOptions> = {},
  ): Promise<void> {
    const opening = PartitionExporting.open({
      partitionId: 1,
      exporters: exporters.map(({ exporter, ...spec }) => ({
        spec,
        exporter: loaded(exporter),
      })),
      openSource: this.log.exported.openSource,
      positions: this.positions,
      refusedRecords: () => ({
        place: 'the test',
        add: (entries) => {
          this.refused.push(...entries);
          return Promise.resolve();
        },
      }),
      phase: 'EXPORTING',
      settings: {},
      committedPosition: this.log.lastPosition,
      timing: DEFAULT_EXPORTING_TIMING,
      runtime: this.runtime,
      metrics: new ExporterMetricsRegistry(1),
      observer: {
        onStatus: () => undefined,
        log: ({ exporterId, level, message }) => this.logLines.push(`${level} ${exporterId} ${message}`),
      },
      ...options,
    });
    opening.catch(() => undefined);
    await this.pass(0);
    this.#exporting = await opening;
    onTestFinished(() => this.stop());
  }

  status(): ExportingStatus {
    if (this.#exporting === undefined) throw new Error('Expected exporting to be started.');
    return this.#exporting.status();
  }

  exporter(id: string): ExportingStatus['exporters'][number] | undefined {
    return this.status().exporters.find((exporter) => exporter.id === id);
  }

  async retryRefused(exporterId: string, lines: readonly string[]): Promise<void> {
    await this.#exporting?.operateExporter({ kind: 'retry-refused-records', exporterId, lines });
  }

  async acceptGap(exporterId: string): Promise<void> {
    await this.#exporting?.operateExporter({ kind: 'accept-exporter-gap', exporterId });
  }

  /** Lets so much time pass, with all that is done in it. */
  async pass(durationMs: number): Promise<void> {
    const end = this.runtime.monotonicMs() + durationMs;
    for (let idle = 0; idle < 5;) {
      await setImmediate();
      idle = this.runtime.runNext(end - this.runtime.monotonicMs()) ? 0 : idle + 1;
    }
    this.runtime.advance(end - this.runtime.monotonicMs());
  }

  async stop(): Promise<void> {
    const closing = this.#exporting?.close();
    this.#exporting = undefined;
    await this.pass(60_000);
    await closing;
  }
}

function loaded(exporter: Exporter | BatchExporter): LoadedExporter {
  return 'exportBatch' in exporter ? { kind: 'batch', exporter } : { kind: 'record', exporter };
}

/** Takes single records and acknowledges each; `take` may fail or hang. */
export function singly(take: (position: number) => void | Promise<void>): Exporter {
  let controller: ExporterController | undefined;
  return {
    configure: () => undefined,
    open: (given) => {
      controller = given;
    },
    async export({ record: { position } }) {
      await take(position);
      controller?.updateLastExportedRecordPosition(position);
    },
    close: () => undefined,
  };
}

/** Takes batches; `take` gets their positions. */
export function inBatches(
  take: (
    positions: readonly number[],
    metadata: string,
  ) => BatchResult | undefined | Promise<BatchResult | undefined>,
  others: Partial<BatchExporter> = {},
): BatchExporter {
  return {
    configure: () => undefined,
    async exportBatch({ records, metadata }) {
      return take(
        records.map(({ record }) => record.position),
        Buffer.from(metadata ?? []).toString(),
      );
    },
    ...others,
  };
}

export function range(from: number, to: number): readonly number[] {
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}
