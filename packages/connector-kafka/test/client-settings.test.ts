import { input } from '@grevy/connectors';
import { expect, it } from 'vitest';
import { CLIENT_INPUTS, clientSettingsOf } from '../src/client-settings.js';

const topic = { bootstrapServers: 'a.test:9092, SASL_SSL://[::1]:9093', topicName: 'orders' };
const authentication = { username: 'shop', password: 'pa"ss' };
const settingsOf = (inputs: object) =>
  clientSettingsOf(input.object(CLIENT_INPUTS)({ topic, ...inputs }, ''));

it('connects in plain text without credentials, and with SASL PLAIN over TLS with them', () => {
  expect(settingsOf({})).toEqual({
    servers: [
      { host: 'a.test', port: 9092 },
      { host: '::1', port: 9093 },
    ],
    clientId: 'grevy-connectors',
    ssl: false,
    ignored: [],
  });
  expect(settingsOf({ authentication })).toMatchObject({
    ssl: true,
    sasl: { mechanism: 'plain', ...authentication },
  });
});

it('lets additional properties win, and names those without effect', () => {
  const additionalProperties = {
    'bootstrap.servers': 'b.test:65535',
    'security.protocol': 'SASL_PLAINTEXT',
    'sasl.mechanism': 'SCRAM-SHA-512',
    'key.serializer': 'org.apache.kafka.common.serialization.StringSerializer',
    'linger.ms': 5,
    'client.id': 'shop',
  };

  expect(settingsOf({ authentication, additionalProperties })).toMatchObject({
    servers: [{ host: 'b.test', port: 65_535 }],
    ssl: false,
    sasl: { mechanism: 'scram-sha-512', ...authentication },
    ignored: ['linger.ms'],
    clientId: 'shop',
  });
});

it.each([
  [{ schemaStrategy: { type: 'schemaRegistry' } }, 'Avro and schema registries are not supported'],
  [{ avro: { schema: '{}' } }, 'Avro and schema registries are not supported'],
  [{ additionalProperties: { 'value.serializer': 'x.AvroSerializer' } }, "'value.serializer' is set"],
  [{ additionalProperties: { 'security.protocol': 'TLS' } }, "in the input 'additionalProperties'"],
  [{ authentication: { username: 'shop' } }, "'authentication.password' is missing"],
  [{ topic: { ...topic, bootstrapServers: 'a.test' } }, 'HOST:PORT'],
  [{ topic: { ...topic, bootstrapServers: 'a.test:65536' } }, 'HOST:PORT'],
  [{ topic: { topicName: 'orders' } }, "'topic.bootstrapServers' is missing"],
  [{ authentication: { password: 'a' } }, "'authentication.username' is missing"],
  [{ additionalProperties: { 'schema.registry.url': 'a' } }, "'schema.registry.url' is set"],
])('rejects %j', (inputs, message) => {
  expect(() => settingsOf(inputs)).toThrow(message);
});

it('reads no file that a model names', () => {
  const settings = settingsOf({
    authentication,
    additionalProperties: { 'ssl.keystore.location': 'own.pem' },
  });
  expect([settings.secureContext, settings.ignored]).toEqual([undefined, ['ssl.keystore.location']]);
});
