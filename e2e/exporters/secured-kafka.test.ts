// The exporter and the connectors against a real Kafka that demands TLS, a client certificate and SASL.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exampleRecord, PlayedExporter } from '@grevy/exporter-api/testing';
import { Kafka, logLevel } from 'kafkajs';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { escapeXml, processXml, startHarness } from '@grevy/test-support/connectors/connector-harness';
import { makeCertificate } from '@grevy/test-support/network/certificates';
import { startKafka } from '@grevy/test-support/servers/kafka-server';
import { KafkaExporter } from '../../packages/exporters/kafka/src/kafka-exporter.js';

const POLLING = { timeout: 90_000, interval: 200 };

describe.runIf(process.env['GREVY_RELEASE_TEST'] === 'true')('a secured Kafka', () => {
  let directory, server, admin, broker, client, stranger;
  const save = (name: string, ...parts: Buffer[]) => {
    writeFileSync(join(directory, name), Buffer.concat(parts));
    return join(directory, name);
  };

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'grevy-secured-kafka-'));
    [broker, client, stranger] = ['broker', 'client', 'stranger'].map((name) =>
      makeCertificate(join(directory, name), { host: 'IP:127.0.0.1' }),
    );
    server = await startKafka({
      keyStore: save('broker.pem', broker.key, broker.cert),
      trustStore: save('clients.pem', client.cert),
    });
    if (typeof server === 'string') throw new Error(server);
    return async () => {
      await server.stop();
      rmSync(directory, { recursive: true });
    };
  }, 400_000);

  async function createTopic(topic: string) {
    const retry = { maxRetryTime: 1_000, retries: 100 };
    admin = new Kafka({ brokers: [server.address], logLevel: logLevel.NOTHING, retry }).admin();
    onTestFinished(() => admin.disconnect());
    await admin.connect();
    await admin.createTopics({ waitForLeaders: false, topics: [{ topic, numPartitions: 1 }] });
    await vi.waitFor(() => admin.fetchTopicOffsets(topic), POLLING);
  }

  test('takes records once the files of the running exporter have been renewed', async () => {
    await createTopic('zeebe');
    const config = {
      'security.protocol': 'SASL_SSL',
      sasl: { mechanism: 'SCRAM-SHA-512', username: 'app', password: 's3cret' },
      'ssl.truststore.location': save('ca.pem', stranger.cert),
      'ssl.keystore.location': save('own.pem', stranger.key, stranger.cert),
    };
    const exporter = await PlayedExporter.start(new KafkaExporter(), {
      args: { producer: { servers: server.securedAddress, requestTimeoutMs: 30_000, config } },
    });
    onTestFinished(() => exporter.stop());
    const play = (position: number) => exporter.play([exampleRecord('JOB', { position })]);

    await expect(play(1)).rejects.toThrow('self-signed certificate');
    save('ca.pem', broker.cert);
    await expect(play(2)).rejects.toThrow('did not accept records');
    save('own.pem', client.key, client.cert);
    await play(3);

    expect((await admin.fetchTopicOffsets('zeebe'))[0].high).not.toBe('0');
  });

  test('serves both connectors once the files of their secrets have been renewed', async () => {
    await createTopic('orders');
    const use = ({ key, cert }) => [save('CA', broker.cert), save('KEY', key), save('CERT', cert)];
    use(stranger);
    const harness = await startHarness({ secretsDirectory: directory });
    onTestFinished(() => harness.stop());
    const settings = {
      'topic.bootstrapServers': server.securedAddress,
      'topic.topicName': 'orders',
      'authentication.username': 'app',
      'authentication.password': 's3cret',
      additionalProperties:
        '={"ssl.truststore.certificates": "{{secrets.CA}}", "ssl.keystore.key": "{{secrets.KEY}}", "ssl.keystore.certificate.chain": "{{secrets.CERT}}"}',
    };
    const inbound = {
      ...settings,
      'inbound.type': 'io.camunda:connector-kafka-inbound:1',
      autoOffsetReset: 'earliest',
    };
    const properties = Object.entries(inbound).map(
      ([name, value]) => `<zeebe:property name="${name}" value="${escapeXml(value)}"/>`,
    );
    await harness.deploy(
      processXml(
        'reader',
        `<bpmn:startEvent id="start"><bpmn:extensionElements><zeebe:properties>${properties.join('')}</zeebe:properties></bpmn:extensionElements></bpmn:startEvent>`,
      ),
    );
    await expect
      .poll(() => harness.logLines.join(), POLLING)
      .toContain(`Kafka at ${server.securedAddress} failed`);

    use(client);
    const sent = await harness.runTask({
      type: 'io.camunda:connector-kafka:1',
      inputs: { ...settings, 'message.value': 'paid' },
    });

    expect(sent.incident).toBeUndefined();
    await expect
      .poll(() => harness.search('process-instances', { processDefinitionId: 'reader' }), POLLING)
      .toHaveLength(1);
  });
});
