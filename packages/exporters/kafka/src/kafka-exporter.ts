/**
 * Exports records to Kafka in the form that readers of the community's exporter know (spec 21 §3): the record as JSON,
 * with `{"partitionId":1,"position":42}` as key.
 *
 * Invariant: records of a partition go to one partition of their topic, in order.
 */
import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { connect, type SecureContext } from 'node:tls';
import type {
  BatchExporter,
  BatchExporterContext,
  BatchResult,
  ExportedRecord,
  RecordBatch,
  RefusedRecord,
} from '@grevy/exporter-api';
import { append } from '@grevy/protocol/grouping';
import { type ISocketFactory, Kafka, logLevel, type Message, type Producer } from 'kafkajs';
import { readClientProperties } from './client-properties.js';
import { correctKafkaJs } from './library-corrections.js';
import { readKafkaConfiguration, topicOf, type KafkaConfiguration } from './kafka-configuration.js';
import { describedFailure, failureKind } from './kafka-failure.js';
import { KEEP_ALIVE_DELAY_MS, MAX_BATCH_JSON_BYTES } from './limits.js';

/** The only Kafka errors that a record's content can cause. */
const TOO_LARGE: ReadonlySet<string> = new Set(['MESSAGE_TOO_LARGE', 'RECORD_LIST_TOO_LARGE']);

export class KafkaExporter implements BatchExporter {
  #configuration: KafkaConfiguration | undefined;
  #kafka: Kafka | undefined;
  #producer: Producer | undefined;
  #partitionId = 0;
  /** The records that Kafka has accepted. When a partly failed batch is retried, they are not sent again. */
  readonly #sent = new WeakSet<ExportedRecord>();

  configure(context: BatchExporterContext): void {
    const configuration = readKafkaConfiguration(context.configuration);
    const { producer, routes, maxBatchSize, flushIntervalMs } = configuration;
    const { ignored, createTlsContext, ...security } = readClientProperties(
      producer.config,
      undefined,
      readFileSync,
    );
    if (ignored.length > 0)
      context.logger.warn(`Without effect in the argument 'producer.config': ${ignored.join(', ')}`);
    const types = new Set([...routes.values()].flatMap((route) => [...route.types]));
    context.setFilter({
      acceptType: (recordType) => types.has(recordType),
      acceptValue: (valueType) => routes.has(valueType),
    });
    context.setBatchLimits({
      records: Math.max(maxBatchSize, 1),
      jsonLength: MAX_BATCH_JSON_BYTES,
      delayMs: flushIntervalMs,
    });
    this.#configuration = configuration;
    this.#partitionId = context.partitionId;
    correctKafkaJs(import.meta.url);
    this.#kafka = new Kafka({
      ...security,
      ...(createTlsContext && { socketFactory: tlsSockets(createTlsContext) }),
      clientId: `${producer.clientId}-${context.partitionId}`,
      brokers: producer.servers.split(',').map((server) => server.trim()),
      requestTimeout: producer.requestTimeoutMs,
      connectionTimeout: producer.requestTimeoutMs,
      // The library needs few retries and no logging, because the broker itself retries and logs a failed batch.
      retry: { retries: 2 },
      logLevel: logLevel.NOTHING,
    });
  }

  /**
   * Sends a batch with one request for each topic, because the client does not report which topics of a failed request were
   * written.
   */
  async exportBatch({ records }: RecordBatch): Promise<BatchResult> {
    const configuration = this.#configuration;
    if (configuration === undefined) throw new Error('The exporter was not configured.');
    const unsent = records.filter((record) => !this.#sent.has(record));
    const refused: RefusedRecord[] = [];
    for (const [topic, ofTopic] of recordsByTopic(unsent, configuration))
      refused.push(...(await this.#send(topic, ofTopic, configuration.producer.servers)));
    return { refused };
  }

  /**
   * Sends records to a topic, and splits a request that is too large.
   * @returns the records that are too large by themselves
   */
  async #send(
    topic: string,
    records: readonly ExportedRecord[],
    servers: string,
  ): Promise<readonly RefusedRecord[]> {
    try {
      const producer = this.#producer ?? (await this.#connect());
      await producer.sendBatch({
        acks: -1,
        topicMessages: [{ topic, messages: records.map(kafkaMessageOf) }],
      });
      for (const record of records) this.#sent.add(record);
      return [];
    } catch (error) {
      // The producer is replaced, because its sequence numbers are uncertain after a failure.
      await this.close();
      const failure = describedFailure(error, servers, [topic]);
      if (!TOO_LARGE.has(failureKind(error))) throw failure;
      if (records.length === 1) return records.map(({ position }) => ({ position, reason: failure.message }));
      const half = Math.ceil(records.length / 2);
      const refused = await this.#send(topic, records.slice(0, half), servers);
      return [...refused, ...(await this.#send(topic, records.slice(half), servers))];
    }
  }

  async close(): Promise<void> {
    const producer = this.#producer;
    this.#producer = undefined;
    await producer?.disconnect();
  }

  async #connect(): Promise<Producer> {
    if (this.#kafka === undefined) throw new Error('The exporter was not configured.');
    const producer = this.#kafka.producer({
      idempotent: true,
      maxInFlightRequests: 1,
      createPartitioner:
        () =>
        ({ partitionMetadata }) =>
          this.#partitionId % partitionMetadata.length,
    });
    // The producer is stored before it connects, so that `close` also closes the sockets of a failed attempt.
    this.#producer = producer;
    await producer.connect();
    return producer;
  }
}

/**
 * Returns a socket factory that reloads the certificates for each connection. The library's factory would keep those from
 * startup.
 */
function tlsSockets(createContext: () => SecureContext): ISocketFactory {
  return ({ host, port, onConnect }) => {
    const options = {
      host,
      port,
      secureContext: createContext(),
      ...(isIP(host) === 0 && { servername: host }),
    };
    return connect(options, onConnect).setKeepAlive(true, KEEP_ALIVE_DELAY_MS);
  };
}

function recordsByTopic(
  records: readonly ExportedRecord[],
  configuration: KafkaConfiguration,
): ReadonlyMap<string, readonly ExportedRecord[]> {
  const byTopic = new Map<string, ExportedRecord[]>();
  for (const exported of records) {
    const topic = topicOf(configuration, exported.envelope);
    if (topic !== undefined) append(byTopic, topic, exported);
  }
  return byTopic;
}

function kafkaMessageOf(exported: ExportedRecord): Message {
  const { partitionId, position } = exported.envelope;
  return {
    key: `{"partitionId":${partitionId},"position":${position}}`,
    value: bufferOf(exported.toJsonBytes()),
  };
}

function bufferOf({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}
