/** The outbound Kafka connector: writes one message, and waits for all in-sync replicas (spec 34 §7). */
import {
  type Connector,
  input,
  invalidInput,
  type JsonObject,
  parseJson,
  plainText,
} from '@grevy/connectors';
import { type Message, Partitioners, type Producer } from 'kafkajs';
import { CLIENT_CREDENTIALS, CLIENT_INPUTS, clientSettingsOf } from './client-settings.js';
import { RETRY, whenAborted, withKafka } from './guarded-client.js';

const INPUTS = {
  ...CLIENT_INPUTS,
  message: input.object({ key: input.json, value: input.json }),
  headers: input.optional(input.context, {}),
};

export const KAFKA_PRODUCER: Connector<typeof INPUTS> = {
  type: 'io.camunda:connector-kafka:1',
  inputs: INPUTS,
  credentials: CLIENT_CREDENTIALS,
  execute(inputs, context) {
    const { key, value } = inputs.message;
    // Null is rejected, because a misspelt variable gives null, which would delete the key from a compacted topic.
    if (value === null) throw invalidInput('message.value', 'a value', value);
    const headers = Object.entries(inputs.headers).filter(([, each]) => each !== null);
    const message = {
      key: key === null || key === '' ? null : plainText(key),
      value: plainText(value),
      headers: Object.fromEntries(headers.map(([name, each]) => [name, plainText(each)])),
    };
    return withKafka(clientSettingsOf(inputs), context, (kafka, stopped) => {
      const producer = kafka.producer({
        // With an idempotent producer, the client's own retries write no duplicates.
        idempotent: true,
        maxInFlightRequests: 1,
        retry: RETRY,
        // A key goes to the same partition as with Kafka's Java client.
        createPartitioner: Partitioners.DefaultPartitioner,
      });
      return Promise.race([send(producer, inputs.topic.topicName, message), whenAborted(stopped)]);
    });
  },
};

async function send(producer: Producer, topic: string, message: Message): Promise<JsonObject> {
  try {
    await producer.connect();
    const createdAt = String(Date.now());
    const [written] = await producer.send({
      topic,
      acks: -1,
      messages: [{ ...message, timestamp: createdAt }],
    });
    if (written === undefined) throw new Error(`The topic ${topic} has no partition with a leader`);
    const { partition, baseOffset = '-1', logAppendTime = '-1' } = written;
    const timestamp = parseJson(logAppendTime === '-1' ? createdAt : logAppendTime);
    return { topic, partition, offset: parseJson(baseOffset), timestamp };
  } finally {
    await producer.disconnect();
  }
}
