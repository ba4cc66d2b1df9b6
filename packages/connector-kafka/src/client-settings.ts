/** The inputs that producer and consumer share, and the settings of the client that follow from them (spec 34 §7). */
import type { SecureContext } from 'node:tls';
import {
  ConnectorInputError,
  type Endpoint,
  type Input,
  input,
  type InputValues,
  invalidInput,
  type JsonObject,
  messageOf,
} from '@grevy/connectors';
import { type ClientSecurity, readClientProperties } from '@grevy/exporter-kafka/client-properties';

const UNSUPPORTED = 'Avro and schema registries are not supported. Send and read messages as text or JSON.';

const schemaStrategy: Input<void> = (value, path) => {
  const { type } = input.object({ type: input.optional(input.text, 'noSchema') })(value, path);
  if (type !== 'noSchema') throw new ConnectorInputError(`The schema strategy is '${type}'. ${UNSUPPORTED}`);
};

/**
 * Rejects the input `avro.schema`, because Avro is not supported. Older element templates set this input, where newer ones set a
 * schema strategy.
 */
const avro: Input<void> = (value, path) => {
  const { schema } = input.object({ schema: input.optional(input.json) })(value, path);
  if (schema !== undefined) throw new ConnectorInputError(UNSUPPORTED);
};

export const CLIENT_INPUTS = {
  schemaStrategy,
  avro,
  authentication: input.object({
    username: input.optional(input.text),
    password: input.optional(input.text),
  }),
  topic: input.object({ bootstrapServers: input.optional(input.text), topicName: input.text }),
  additionalProperties: input.optional(input.context, {}),
};

/** The inputs that are masked as credentials. `withKafka` also masks any password in `sasl.jaas.config`. */
export const CLIENT_CREDENTIALS = [
  'authentication.password',
  'additionalProperties.sasl.password',
  'additionalProperties.ssl.keystore.key',
  'additionalProperties.ssl.key.password',
];

interface Security extends Omit<ClientSecurity, 'createTlsContext'> {
  readonly secureContext?: SecureContext;
}

export interface ClientSettings extends Security {
  readonly servers: readonly Endpoint[];
  readonly clientId: string;
}

/**
 * Derives the settings of the Kafka client from the inputs.
 * @param used the additional properties that the caller reads itself, so that they are not reported as ignored
 */
export function clientSettingsOf(
  { authentication, topic, additionalProperties }: InputValues<typeof CLIENT_INPUTS>,
  used: readonly string[] = [],
): ClientSettings {
  checkSerialization(additionalProperties);
  const { ignored, ...security } = securityOf(authentication, additionalProperties);
  const servers = propertyOf(additionalProperties, 'bootstrap.servers') ?? topic.bootstrapServers ?? '';
  const known = ['bootstrap.servers', 'client.id', ...used];
  return {
    ...security,
    servers: servers.split(',').map(serverOf),
    clientId: propertyOf(additionalProperties, 'client.id') ?? 'grevy-connectors',
    ignored: ignored.filter((name) => !known.includes(name) && !name.endsWith('serializer')),
  };
}

export function propertyOf(properties: JsonObject, name: string): string | undefined {
  return input.optional(input.text)(properties[name] ?? null, `additionalProperties.${name}`);
}

/**
 * Rejects custom serializers and a schema registry. Ignoring them would write messages that the topic's consumers cannot read.
 */
function checkSerialization(properties: JsonObject): void {
  for (const name of Object.keys(properties)) {
    const isCustom =
      name.endsWith('serializer') && !/\.String(Des|S)erializer$/.test(propertyOf(properties, name) ?? '');
    if (isCustom || name === 'schema.registry.url') {
      throw new ConnectorInputError(`The additional property '${name}' is set. ${UNSUPPORTED}`);
    }
  }
}

/**
 * Returns the client's security settings. A user name and password mean SASL PLAIN over TLS, unless the properties say otherwise.
 */
function securityOf(
  { username, password }: InputValues<typeof CLIENT_INPUTS>['authentication'],
  properties: JsonObject,
): Security {
  if ((username === undefined) !== (password === undefined)) {
    throw invalidInput(
      `authentication.${username === undefined ? 'username' : 'password'}`,
      'a string',
      null,
    );
  }
  const login = { 'security.protocol': 'SASL_SSL', 'sasl.username': username, 'sasl.password': password };
  try {
    // A model must not name files, or it could use the keys of the server and of other tenants. Its certificates come from
    // secrets instead.
    const { createTlsContext, ...security } = readClientProperties(
      { ...(username !== undefined && login), ...properties },
      "the input 'additionalProperties'",
    );
    return { ...security, ...(createTlsContext && { secureContext: createTlsContext() }) };
  } catch (error) {
    throw new ConnectorInputError(messageOf(error));
  }
}

/** Parses a bootstrap server. Like Kafka's own client, it accepts a listener name in front, as in `SASL_SSL://host:9092`. */
function serverOf(text: string): Endpoint {
  const [, bracketed, plain, port] =
    /^(?:\w+:\/\/)?(?:\[(.+)\]|([^\s:/]+)):(\d{1,5})$/.exec(text.trim()) ?? [];
  const host = bracketed ?? plain;
  if (host !== undefined && Number(port) <= 65_535) return { host, port: Number(port) };
  throw invalidInput('topic.bootstrapServers', 'HOST:PORT, or several with commas between them', text);
}
