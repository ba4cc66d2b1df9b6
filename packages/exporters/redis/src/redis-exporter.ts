/**
 * Exports records into Redis streams, one for each value type. The format is that of the Zeebe community's Redis exporter (spec
 * 21 §4).
 * Invariant: the connection is replaced after any failure. After a Redis failover, the old connection is dead or leads to a
 * read-only replica, and only a new connection reaches the new primary.
 */
import type {
  BatchExporter,
  BatchExporterContext,
  ExportedRecord,
  ExporterLogger,
  RecordBatch,
} from '@grevy/exporter-api';
import type { Runtime, Timer } from '@grevy/protocol';
import { Redis } from 'ioredis';
import { CONNECT_TIMEOUT_MS, KEEP_ALIVE_MS } from './limits.js';
import { encodeRecord, hasMessage } from './record-messages.js';
import { readRedisConfiguration, type RedisConfiguration } from './redis-configuration.js';
import { cleanStreams } from './stream-cleanup.js';

interface Running {
  readonly configuration: RedisConfiguration;
  readonly logger: ExporterLogger;
  readonly runtime: Runtime;
}

export class RedisExporter implements BatchExporter {
  #running: Running | undefined;
  #redis: Redis | undefined;
  /** The last connection error. It is kept because the commands that fail for lack of a connection do not include the cause. */
  #connectionFailure: Error | undefined;
  #cleanup: Timer | undefined;
  readonly #streams = new Set<string>();
  /** The records that Redis has accepted. When a partly failed batch is retried, they are not added again. */
  readonly #added = new WeakSet<ExportedRecord>();

  configure(context: BatchExporterContext): void {
    const { logger, runtime } = context;
    const configuration = readRedisConfiguration(context.configuration, process.env);
    const { filter, format, batchSize, batchCycleMillis, useClusterClient } = configuration;
    if (useClusterClient)
      throw new Error("The argument 'useClusterClient' is not supported: name a single server, or a proxy.");
    if (format === 'protobuf') {
      logger.info(
        "Value types that the protobuf format does not know are left out; with the argument 'format' json all are exported",
      );
    }
    for (const valueType of configuration.leftOutValueTypes) {
      logger.warn(
        `Argument 'enabledValueTypes' names ${valueType}, which the record format ${context.configuration.recordFormat} leaves out. Check the exporter's recordFormat`,
      );
    }
    for (const name of configuration.unknownTypes) {
      logger.warn(
        `Argument 'enabledValueTypes' or 'enabledRecordTypes' names the unknown type ${name}, which matches no record`,
      );
    }
    context.setFilter({
      ...filter,
      acceptValue: (valueType) =>
        filter.acceptValue(valueType) && (format === 'json' || hasMessage(valueType)),
    });
    context.setBatchLimits({ records: Math.max(batchSize, 1), delayMs: batchCycleMillis });
    this.#running = { configuration, logger, runtime };
  }

  async exportBatch({ records }: RecordBatch): Promise<void> {
    const { configuration, runtime } = this.#configured();
    const { name, format, acceptIntent } = configuration;
    const wanted = records.filter((record) => acceptIntent(record.envelope) && !this.#added.has(record));
    const now = String(runtime.now());
    const pipeline = this.#connection().pipeline();
    if (this.#cleanup === undefined) this.#scheduleCleanup();
    for (const exported of wanted) {
      const stream = `${name}:${exported.valueType}`;
      this.#streams.add(stream);
      const value = format === 'json' ? exported.toJson() : Buffer.from(encodeRecord(exported));
      pipeline.xadd(stream, '*', now, value);
    }
    const replies = (await pipeline.exec()) ?? [];
    const failure = replies.find(([error]) => error !== null)?.[0];
    if (!failure) return;
    for (const [index, record] of wanted.entries()) if (replies[index]?.[0] === null) this.#added.add(record);
    const described = this.#described(failure);
    this.#disconnect();
    throw described;
  }

  close(): void {
    this.#cleanup?.cancel();
    this.#cleanup = undefined;
    this.#disconnect();
  }

  #configured(): Running {
    if (this.#running === undefined) throw new Error('The exporter was not configured.');
    return this.#running;
  }

  #connection(): Redis {
    if (this.#redis !== undefined && this.#redis.status !== 'end') return this.#redis;
    const { remoteAddress, requestTimeoutMs } = this.#configured().configuration;
    const redis = new Redis(remoteAddress, {
      connectTimeout: CONNECT_TIMEOUT_MS,
      socketTimeout: requestTimeoutMs,
      keepAlive: KEEP_ALIVE_MS,
      // The client must not reconnect, because it would hide the outage and send commands twice. The broker retries and reports
      // the failure.
      retryStrategy: () => null,
    });
    redis.on('error', (error: Error) => {
      if (this.#redis === redis) this.#connectionFailure = error;
    });
    this.#connectionFailure = undefined;
    this.#redis = redis;
    return redis;
  }

  #disconnect(): void {
    this.#redis?.disconnect();
    this.#redis = undefined;
  }

  #described(failure: Error): Error {
    const { message } = this.#connectionFailure ?? failure;
    const address = this.#configured().configuration.remoteAddress.replace(/\/\/[^/]*@/, '//');
    const advice = /^(WRONGPASS|NOAUTH|NOPERM|ERR AUTH)/.test(message)
      ? ". Check user and password in the argument 'remoteAddress': redis://user:password@host:6379"
      : '';
    return new Error(`${address} did not accept the records: ${message}${advice}`, { cause: failure });
  }

  #scheduleCleanup(): void {
    const { configuration, logger, runtime } = this.#configured();
    this.#cleanup = runtime.after(configuration.cleanupCycleInSeconds * 1_000, () => {
      cleanStreams(this.#connection(), this.#streams, configuration, runtime.now())
        .catch((error: unknown) => {
          logger.warn(`Old entries could not be removed: ${String(error)}`);
          this.#disconnect();
        })
        .finally(() => {
          if (this.#cleanup !== undefined) this.#scheduleCleanup();
        });
    });
  }
}
