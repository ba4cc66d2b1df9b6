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
import { type ISocketFactory, Kafka, logLevel, type Message, type Producer } from 'kafkajs';
import { readClientProperties } from './client-properties.js';
import { correctKafkaJs } from './library-corrections.js';
import { readKafkaConfiguration, topicOf, type KafkaConfiguration } from './kafka-configuration.js';
import { describedFailure, failureKind } from './kafka-failure.js';
import { KEEP_ALIVE_DELAY_MS, MAX_BATCH_JSON_BYTES } from './limits.js';

/** The only errors that can come from what is in a record. */
const TOO_LARGE: ReadonlySet<string> = new Set(['MESSAGE_TOO_LARGE', 'RECORD_LIST_TOO_LARGE']);

export class KafkaExporter implements BatchExporter {
  #configuration: KafkaConfiguration | undefined;
  #kafka: Kafka | undefined;
  #producer: Producer | undefined;
  #partitionId = 0;
  /** A batch comes again when a part of it has failed; the other parts are not sent twice. */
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
      // The engine tries again itself, and says so.
      retry: { retries: 2 },
      logLevel: logLevel.NOTHING,
    });
  }

  async exportBatch({ records }: RecordBatch): Promise<BatchResult> {
    return { refused: await this.#send(records.filter((record) => !this.#sent.has(record))) };
  }

  /** What is too large for one request goes in several. @returns records that are too large by themselves */
  async #send(records: readonly ExportedRecord[]): Promise<readonly RefusedRecord[]> {
    const configuration = this.#configuration;
    if (configuration === undefined) throw new Error('The exporter was not configured.');
    const messages = messagesByTopic(records, configuration);
    if (messages.size === 0) return [];
    try {
      const producer = this.#producer ?? (await this.#connect());
      const topicMessages = [...messages].map(([topic, ofTopic]) => ({ topic, messages: ofTopic }));
      await producer.sendBatch({ acks: -1, topicMessages });
      for (const record of records) this.#sent.add(record);
      return [];
    } catch (error) {
      // A new producer begins with new sequence numbers, which an uncertain one could not.
      await this.close();
      const failure = describedFailure(error, configuration.producer.servers, messages.keys());
      if (!TOO_LARGE.has(failureKind(error))) throw failure;
      const [first, ...others] = records;
      if (first === undefined) return [];
      if (others.length === 0) return [{ position: first.position, reason: failure.message }];
      const half = Math.ceil(records.length / 2);
      return [...(await this.#send(records.slice(0, half))), ...(await this.#send(records.slice(half)))];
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
    // Known before it connects, so that `close` also ends the sockets of an attempt that fails.
    this.#producer = producer;
    await producer.connect();
    return producer;
  }
}

/** The library's own sockets would keep the certificates of the start. */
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

function messagesByTopic(
  records: readonly ExportedRecord[],
  configuration: KafkaConfiguration,
): ReadonlyMap<string, Message[]> {
  const messages = new Map<string, Message[]>();
  for (const exported of records) {
    const { partitionId, position } = exported.envelope;
    const topic = topicOf(configuration, exported.envelope);
    if (topic === undefined) continue;
    const ofTopic = messages.get(topic) ?? [];
    messages.set(topic, ofTopic);
    ofTopic.push({
      key: `{"partitionId":${partitionId},"position":${position}}`,
      value: bufferOf(exported.toJsonBytes()),
    });
  }
  return messages;
}

function bufferOf({ buffer, byteOffset, length }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, length);
}
