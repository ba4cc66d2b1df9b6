/**
 * Sends one trace for each process instance (ADR 210).
 *
 * Invariant: the exporter's whole state is stored with its position, so a record that is redelivered after a restart or a
 * failover produces a span with the same ids.
 */
import type { ReadableSpan } from '@opentelemetry/sdk-trace';
import type {
  BatchExporter,
  BatchExporterContext,
  BatchResult,
  ExportedPosition,
  RecordBatch,
} from '@grevy/exporter-api';
import {
  type OpenTelemetryConfiguration,
  readOpenTelemetryConfiguration,
} from './opentelemetry-configuration.js';
import { OtlpEndpoint } from './otlp-endpoint.js';
import { OtlpSpans } from './otlp-spans.js';
import { spanOf, startsSpan, TRACED_VALUE_TYPES } from './record-spans.js';
import { StartTimes } from './start-times.js';

/** The batch limits, in records. About five records produce one span. */
const BATCH_RECORDS = { records: 2_000, waitingRecords: 10_000 };

interface Configured extends Pick<BatchExporterContext, 'logger'> {
  readonly configuration: OpenTelemetryConfiguration;
  readonly spans: OtlpSpans;
}

interface EndedSpan {
  /** The position of the record that has ended the span. */
  readonly position: number;
  readonly span: ReadableSpan;
}

export class OpenTelemetryExporter implements BatchExporter {
  readonly readsWholeLog = true;
  #configured: Configured | undefined;
  #endpoint: OtlpEndpoint | undefined;
  #startTimes = new StartTimes();
  /**
   * The outcome of each sent span of the current batch, by log position: undefined if it was accepted, or the reason for its
   * rejection. A retry of the batch skips these spans, because accepted ones would be duplicated and OTLP forbids resending
   * rejected ones.
   */
  #outcomes = new Map<number, string | undefined>();

  configure(context: BatchExporterContext): void {
    const configuration = readOpenTelemetryConfiguration(context.configuration);
    this.#configured = { configuration, spans: new OtlpSpans(configuration), logger: context.logger };
    context.setFilter({
      acceptType: (recordType) => recordType === 'EVENT',
      acceptValue: (valueType) => TRACED_VALUE_TYPES.has(valueType),
    });
    context.setBatchLimits({ ...BATCH_RECORDS, delayMs: configuration.delayMs });
  }

  open({ metadata }: ExportedPosition): void {
    this.#startTimes = new StartTimes(metadata);
  }

  async exportBatch(batch: RecordBatch): Promise<BatchResult> {
    if (this.#configured === undefined) throw new Error('The exporter was not configured.');
    const { configuration, spans, logger } = this.#configured;
    const startTimes = this.#startTimes;
    const known = batch.isRetry === true ? undefined : this.#outcomes;
    this.#outcomes = new Map();
    const unsent = batch.records.flatMap(({ record, position }): EndedSpan | never[] => {
      if (startsSpan(record)) startTimes.add(record.key, record.timestamp);
      if (known?.has(position) === true) this.#outcomes.set(position, known.get(position));
      const ended = this.#outcomes.has(position) ? undefined : spanOf(record);
      const span = ended && spans.of(ended, record, startTimes);
      return span === undefined ? [] : { position, span };
    });
    this.#endpoint ??= new OtlpEndpoint(configuration, logger);
    while (unsent.length > 0)
      await this.#send(this.#endpoint, unsent.splice(0, configuration.maxSpansPerRequest), batch);
    startTimes.compact();
    const refused = [...this.#outcomes].flatMap(([position, reason]) =>
      reason === undefined ? [] : { position, reason },
    );
    return { metadata: startTimes.toBytes(), refused, isFinal: true };
  }

  /**
   * Sends spans, and splits the request if it is too large. When an operator retries refused records, any rejected request is
   * split, to isolate the faulty spans.
   */
  async #send(endpoint: OtlpEndpoint, ended: readonly EndedSpan[], batch: RecordBatch): Promise<void> {
    const rejection = await endpoint.send(
      ended.map(({ span }) => span),
      batch.signal,
    );
    if (rejection !== undefined && ended.length > 1 && (rejection.status === 413 || batch.isRetry === true)) {
      const half = Math.ceil(ended.length / 2);
      for (const part of [ended.slice(0, half), ended.slice(half)]) await this.#send(endpoint, part, batch);
    } else for (const { position } of ended) this.#outcomes.set(position, rejection?.reason);
  }

  close(): void {
    this.#endpoint?.close();
  }
}
