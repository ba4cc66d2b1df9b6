/**
 * The inbound Kafka connector (spec 34 §7).
 *
 * Invariant: a message's offset is committed only after the engine has accepted the message, and no later message of its
 * partition is delivered before that.
 */
import {
  ConnectorError,
  type InboundConnector,
  type InboundContext,
  input,
  type InputValues,
  type JsonObject,
  type JsonValue,
  messageOf,
  parseJson,
  readText,
} from '@grevy/connectors';
import type { Admin, Consumer, EachMessagePayload, Kafka, KafkaMessage } from 'kafkajs';
import { CLIENT_CREDENTIALS, CLIENT_INPUTS, clientSettingsOf, propertyOf } from './client-settings.js';
import { registerCodecs } from './compression.js';
import { RETRY, whenAborted, withKafka } from './guarded-client.js';
import { KAFKA_FETCH_WAIT_MS, KAFKA_HEARTBEAT_MS } from './limits.js';
import { offsetResetInput, offsetsInput, StartOffsets, type Subscription } from './start-offsets.js';

const INPUTS = {
  ...CLIENT_INPUTS,
  groupId: input.optional(input.text),
  autoOffsetReset: offsetResetInput,
  offsets: offsetsInput,
};

export const KAFKA_CONSUMER: InboundConnector<typeof INPUTS> = {
  type: 'io.camunda:connector-kafka-inbound:1',
  inputs: INPUTS,
  credentials: CLIENT_CREDENTIALS,
  async listen(inputs, context) {
    registerCodecs();
    const settings = clientSettingsOf(inputs, ['group.id', 'auto.offset.reset']);
    const subscription = subscriptionOf(inputs, context);
    try {
      await withKafka(
        settings,
        context,
        (kafka, stopped) => new TopicReader(kafka, subscription, context).run(stopped),
        preventOffsetReset,
      );
    } catch (error) {
      if (!context.signal.aborted) throw error;
    }
  },
};

/**
 * Stops the Kafka library from resetting an offset that is out of range. The library has no setting or event for that, but it
 * logs a line just before. Throwing from the logger therefore ends the consumer in time, and `StartOffsets` chooses the offset at
 * the next start.
 */
function preventOffsetReset(message: string): void {
  if (message.startsWith('Offset out of range, resetting'))
    throw new ConnectorError('The topic no longer has the offset that the consumer was about to read.');
}

function subscriptionOf(inputs: InputValues<typeof INPUTS>, context: InboundContext): Subscription {
  const { additionalProperties: properties, offsets } = inputs;
  const topic = inputs.topic.topicName;
  const reset = propertyOf(properties, 'auto.offset.reset') ?? inputs.autoOffsetReset;
  // The consumer group's id omits the process version, because otherwise each deployment would read the topic again (spec 34 §8).
  // It includes the topic, because the library cannot assign partitions in a group whose members read different topics.
  const { tenantId, processDefinitionId, deduplicationId, elementId } = context;
  const ownGroup = ['grevy', tenantId, processDefinitionId, deduplicationId ?? elementId, topic].join(':');
  return {
    topic,
    groupId: propertyOf(properties, 'group.id') ?? inputs.groupId ?? ownGroup,
    reset: offsetResetInput(reset, 'auto.offset.reset'),
    offsets,
  };
}

/** Reads a topic until the first failure. The runtime then starts a new reader, which continues at the committed offsets. */
class TopicReader {
  readonly #admin: Admin;
  readonly #consumer: Consumer;
  readonly #ended = new AbortController();
  #delivery: Promise<void> = Promise.resolve();

  constructor(
    kafka: Kafka,
    private readonly subscription: Subscription,
    private readonly context: InboundContext,
  ) {
    this.#admin = kafka.admin();
    this.#consumer = kafka.consumer({
      groupId: subscription.groupId,
      maxWaitTimeInMs: KAFKA_FETCH_WAIT_MS,
      heartbeatInterval: KAFKA_HEARTBEAT_MS,
      retry: { ...RETRY, restartOnFailure: () => Promise.resolve(false) },
    });
  }

  async run(stopped: AbortSignal): Promise<void> {
    this.#start().catch(this.#fail);
    try {
      await Promise.race([whenAborted(stopped), whenAborted(this.#ended.signal)]);
    } finally {
      this.#ended.abort();
      // Wait for the message in flight first. A stopping consumer commits nothing, so that message would be delivered twice.
      await this.#delivery;
      await Promise.allSettled([this.#consumer.disconnect(), this.#admin.disconnect()]);
    }
  }

  readonly #fail = (error: unknown): void => this.#ended.abort(error);

  async #start(): Promise<void> {
    const consumer = this.#consumer;
    const { topic, reset } = this.subscription;
    await consumer.connect();
    await consumer.subscribe({ topics: [topic], fromBeginning: reset !== 'latest' });
    await this.#admin.connect();
    const starts = await StartOffsets.read(this.#admin, this.subscription);
    consumer.on(consumer.events.CRASH, ({ payload }) => this.#fail(payload.error));
    consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
      consumer.pause([{ topic }]);
      starts
        .commit(consumer, payload.memberAssignment[topic] ?? [], this.context.log)
        .then(() => consumer.resume([{ topic }]))
        .catch(this.#fail);
    });
    this.#ended.signal.throwIfAborted();
    await consumer.run({
      autoCommit: false,
      eachMessage: (payload) => (this.#delivery = this.#deliver(payload).catch(this.#fail)),
    });
    // Disconnect again, because the consumer may have joined its group after `run` had disconnected it.
    if (this.#ended.signal.aborted) await consumer.disconnect();
  }

  async #deliver(payload: EachMessagePayload): Promise<void> {
    if (this.#ended.signal.aborted) return;
    const { topic, partition, message } = payload;
    // Keep sending heartbeats, because the engine may take longer than the group's timeout. A failure is ignored here, because
    // the library notices it at its own next heartbeat.
    const heartbeats = setInterval(() => void payload.heartbeat().catch(() => undefined), KAFKA_HEARTBEAT_MS);
    try {
      const onBinary = (part: string): void =>
        this.context.log.warn(
          `${part} at offset ${message.offset} of partition ${partition} of ${topic} is not text in UTF-8 or in its declared charset, and is read as null.`,
        );
      await this.context.correlate(eventOf(message, onBinary));
    } catch (error) {
      throw new ConnectorError(
        `The consumer has stopped at offset ${message.offset} of partition ${partition} of ${topic}: ${messageOf(error)}`,
        { cause: error },
      );
    } finally {
      clearInterval(heartbeats);
    }
    await this.#consumer.commitOffsets([{ topic, partition, offset: String(BigInt(message.offset) + 1n) }]);
  }
}

/** Converts a message. A binary part becomes null and does not stop the consumer, because models often use only the other parts. */
function eventOf({ key, value, headers = {} }: KafkaMessage, onBinary: (part: string) => void): JsonObject {
  const textOf = (
    bytes: Buffer | string | null | undefined,
    part: string,
    contentType?: string,
  ): string | null => {
    try {
      return Buffer.isBuffer(bytes) ? readText(bytes, contentType, part) : (bytes ?? null);
    } catch {
      onBinary(part);
      return null;
    }
  };
  const [, contentType] = Object.entries(headers).find(([name]) => /^content-?type$/i.test(name)) ?? [];
  const rawValue = textOf(value, 'The value', contentType?.toString());
  const texts = Object.entries(headers).map(([name, each]): [string, JsonValue] => [
    name,
    Array.isArray(each) ? each.map((one) => textOf(one, 'A header')) : textOf(each, 'A header'),
  ]);
  return {
    key: textOf(key, 'The key'),
    value: rawValue === null ? null : jsonOrText(rawValue),
    rawValue,
    headers: Object.fromEntries(texts),
  };
}

function jsonOrText(text: string): JsonValue {
  try {
    return parseJson(text);
  } catch {
    return text;
  }
}
