/** Exports records into the indices of a search server, as documents that the known readers understand (spec 04 §B). */
import type {
  BatchExporter,
  BatchExporterContext,
  BatchResult,
  ExportedRecord,
  ExporterMetrics,
  RecordBatch,
} from '@grevy/exporter-api';
import type { Runtime } from '@grevy/protocol';
import { apiKeySigner } from './api-key.js';
import { sendBulk } from './bulk.js';
import { contentFilter } from './content-filter.js';
import { DocumentWriter } from './documents.js';
import { IndexNames } from './index-names.js';
import { lifecyclePolicy } from './lifecycle-policy.js';
import { prepareServer } from './prepare-server.js';
import type { RetentionPolicy } from './retention-policy.js';
import { SearchClient, type SignRequest } from './search-client.js';
import { filterOf, readSearchConfiguration, type SearchConfiguration } from './search-configuration.js';
import type { SearchProduct } from './search-product.js';
import { SequenceCounters } from './sequence-counters.js';
import type { ServerPreparation } from './server-preparation.js';

/**
 * During a backlog, one request carries up to this many times the configured bulk size. That pays off, because the overhead of a
 * request equals the cost of a few hundred records.
 */
const MAX_BULKS_AT_ONCE = 5;

const BULK_SIZE_BUCKETS = [10, 100, 1_000, 10_000, 100_000];

interface Running extends Omit<ServerPreparation, 'signal'> {
  readonly partitionId: number;
  readonly runtime: Runtime;
  readonly policy: RetentionPolicy;
  readonly accepts: ReturnType<typeof contentFilter>;
  readonly writer: DocumentWriter;
  readonly metrics: ReturnType<typeof bulkMetrics>;
}

export class SearchExporter implements BatchExporter {
  readonly #product: SearchProduct;
  #running: Running | undefined;
  #isPrepared = false;
  /**
   * The records that the server has already stored. A retry omits them, because an overloaded server might never accept the whole
   * batch at once.
   */
  readonly #stored = new WeakSet<ExportedRecord>();

  constructor(product: SearchProduct) {
    this.#product = product;
  }

  configure(context: BatchExporterContext): void {
    const { logger, partitionId, runtime } = context;
    const configuration = readSearchConfiguration(context.configuration, this.#product, logger);
    const { bulk, index } = configuration;
    context.setFilter(filterOf(configuration));
    context.setBatchLimits({
      records: Math.max(bulk.size, 1),
      waitingRecords: Math.max(bulk.size, 1) * MAX_BULKS_AT_ONCE,
      jsonLength: bulk.memoryLimit,
      delayMs: bulk.delay * 1_000,
    });
    const names = new IndexNames(index.prefix, configuration.recordFormat);
    this.#running = {
      configuration,
      logger,
      partitionId,
      runtime,
      policy: this.retentionPolicy(context, configuration),
      names,
      accepts: contentFilter(context.configuration, configuration.valueTypes, logger),
      writer: new DocumentWriter(names, partitionId),
      client: new SearchClient({
        ...configuration,
        runtime,
        sign: this.signer(context) ?? apiKeySigner(configuration.authentication),
      }),
      metrics: bulkMetrics(context.metrics, this.#product),
    };
  }

  async exportBatch({ records: offered, metadata, signal }: RecordBatch): Promise<BatchResult> {
    if (this.#running === undefined) throw new Error('The exporter was not configured.');
    const { client, writer, partitionId, runtime, metrics, policy, accepts } = this.#running;
    if (!this.#isPrepared) {
      await prepareServer({ ...this.#running, signal }, policy);
      this.#isPrepared = true;
    }
    const counters = new SequenceCounters(partitionId, metadata);
    const records = accepts === undefined ? offered : offered.filter(accepts);
    const documents = writer.write(records, counters).only((record) => !this.#stored.has(record));
    if (documents.records.length === 0) return { metadata: counters.toMetadata() };
    metrics.size.observe(documents.records.length);
    metrics.memorySize.set(documents.lines.length);
    const startMs = runtime.monotonicMs();
    try {
      const refused = await sendBulk(documents, this.#stored, client, this.#product.bulkContentType, signal);
      if (refused.length > 0) metrics.failures.increment();
      return { metadata: counters.toMetadata(), refused };
    } catch (error) {
      metrics.failures.increment();
      throw error;
    } finally {
      metrics.duration.observe((runtime.monotonicMs() - startMs) / 1_000);
    }
  }

  protected retentionPolicy(
    _context: BatchExporterContext,
    { retention }: SearchConfiguration,
  ): RetentionPolicy {
    return lifecyclePolicy(retention);
  }

  /**
   * Returns the function that signs requests, which is none by default. Subclasses override it if their server requires
   * signatures.
   */
  protected signer(_context: BatchExporterContext): SignRequest | undefined {
    return undefined;
  }
}

function bulkMetrics(metrics: ExporterMetrics, { metricPrefix }: SearchProduct) {
  return {
    duration: metrics.histogram(`${metricPrefix}_flush_duration_seconds`, 'Duration of bulk requests'),
    failures: metrics.counter(`${metricPrefix}_failed_flush_total`, 'Bulk requests that failed'),
    size: metrics.histogram(`${metricPrefix}_bulk_size`, 'Records in a bulk request', BULK_SIZE_BUCKETS),
    memorySize: metrics.gauge(`${metricPrefix}_bulk_memory_size`, 'Size of the last bulk request in bytes'),
  };
}
