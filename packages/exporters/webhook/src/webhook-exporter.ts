/**
 * Posts a webhook message for the configured events, which by default are new incidents.
 *
 * Events from before the broker's first start with this exporter are not reported.
 */
import type {
  BatchExporter,
  BatchExporterContext,
  BatchResult,
  ExportedPosition,
  ExportedRecord,
  RecordBatch,
  RefusedRecord,
} from '@grevy/exporter-api';
import type { Runtime } from '@grevy/protocol';
import { groupEvents, splitByGroup } from './event-groups.js';
import { messageBody } from './message.js';
import { isMessageFault } from './message-faults.js';
import { postMessage } from './receiver.js';
import { readWebhookConfiguration, type WebhookConfiguration } from './webhook-configuration.js';

/** The batch limits. They are large enough for a burst of incidents, whose records are small. */
const MAX_GATHERED = { records: 50_000, jsonLength: 64 * 1024 * 1024 };

interface Running extends WebhookConfiguration {
  readonly partitionId: number;
  readonly runtime: Runtime;
  readonly brokerStartedAt: number;
}

export class WebhookExporter implements BatchExporter {
  #running: Running | undefined;
  /** Events before this time, in epoch milliseconds, are not reported. */
  #since = 0;
  /** The records that have been posted. When a partly failed batch is retried, they are not posted again. */
  readonly #posted = new WeakSet<ExportedRecord>();

  configure(context: BatchExporterContext): void {
    const { partitionId, runtime, brokerStartedAt = runtime.now() } = context;
    const configuration = readWebhookConfiguration(context.configuration);
    const { events, groupingMs } = configuration;
    this.#running = { ...configuration, partitionId, runtime, brokerStartedAt };
    context.setFilter({
      acceptType: (recordType) => recordType === 'EVENT',
      acceptValue: (valueType) => events.has(valueType),
    });
    context.setBatchLimits({ ...MAX_GATHERED, delayMs: groupingMs });
  }

  open({ position, metadata }: ExportedPosition): void {
    if (metadata !== undefined) this.#since = Number(Buffer.from(metadata).toString());
    else if (position === -1) this.#since = this.#configured().brokerStartedAt;
  }

  async exportBatch({ records, signal }: RecordBatch): Promise<BatchResult> {
    const { events } = this.#configured();
    const wanted = records.filter((exported) => {
      const { valueType, intent, timestamp } = exported.record;
      const isReported = timestamp >= this.#since && events.get(valueType)?.has(intent) === true;
      return isReported && !this.#posted.has(exported);
    });
    const refused = wanted.length === 0 ? [] : await this.#deliver(wanted, signal);
    return { metadata: Buffer.from(String(this.#since)), refused };
  }

  /**
   * Posts the records in one message. If the receiver rejects its content, the records are split and posted again, until the
   * rejected groups of records are isolated.
   * @returns the records that the receiver still rejects
   */
  async #deliver(records: readonly ExportedRecord[], signal: AbortSignal): Promise<readonly RefusedRecord[]> {
    try {
      await this.#post(records, signal);
      for (const record of records) this.#posted.add(record);
      return [];
    } catch (error) {
      if (!isMessageFault(error)) throw error;
      const parts = splitByGroup(records);
      if (parts === undefined) return records.map(({ position }) => ({ position, reason: error.message }));
      const refused: (readonly RefusedRecord[])[] = [];
      for (const part of parts) refused.push(await this.#deliver(part, signal));
      return refused.flat();
    }
  }

  async #post(records: readonly ExportedRecord[], signal: AbortSignal): Promise<void> {
    const { receiver, partitionId, runtime } = this.#configured();
    const nowMs = runtime.now();
    const body = messageBody(groupEvents(records), partitionId, nowMs);
    const id = [partitionId, records[0]?.position, records.length].join('-');
    await postMessage(receiver, { id, body, nowMs }, signal);
  }

  #configured(): Running {
    if (this.#running === undefined) throw new Error('The exporter was not configured.');
    return this.#running;
  }
}
