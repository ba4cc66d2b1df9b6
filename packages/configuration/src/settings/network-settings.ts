/** Where the broker listens (spec 15 §8, §10). */
import { DEFAULT_LIMITS } from '@grevy/engine/limits';
import { MAX_PORT } from '../limits.js';
import { dataSize, integer, optionalInteger, optionalText, text, toggle } from '../values/setting-types.js';
import { NO_BROKER_TRAFFIC } from './effects.js';
import { inTopic } from '../values/setting.js';

const PORT = { min: 0, max: MAX_PORT } as const;

export const NETWORK_SETTINGS = inTopic('addresses', {
  'zeebe.broker.network.host': text({
    default: '0.0.0.0',
    scope: 'node',
    documentation:
      'Default address of the gRPC port and of the port between brokers. It does not apply to the REST port or the management port.',
  }),
  'zeebe.broker.network.advertisedHost': optionalText({
    scope: 'node',
    documentation:
      'Host that the topology reports to clients, and at which other brokers reach this one. If it is not set, a single server reports `network.host`. A broker of a cluster then reports the address on which it listens for other brokers, or the name of its machine if it listens on all addresses.',
  }),
  'zeebe.broker.network.portOffset': integer({
    default: 0,
    min: 0,
    scope: 'node',
    documentation:
      'Ten times this value is added to the gRPC port, the port between brokers, and the port that the topology reports.',
  }),
  'zeebe.broker.network.maxMessageSize': dataSize({
    topic: 'gateway',
    field: 'partitions.engine.limits.maxBatchBytes',
    default: DEFAULT_LIMITS.maxBatchBytes,
    min: 1,
    boundsError: 'maxMessageSize must be positive',
    scope: 'node',
    documentation: 'Largest request, and largest batch of records that one command may cause.',
  }),
  'zeebe.broker.network.commandApi.host': optionalText({
    documentation: 'Address for commands from gateways.',
    effect: NO_BROKER_TRAFFIC,
  }),
  'zeebe.broker.network.commandApi.port': integer({
    default: 26501,
    ...PORT,
    scope: 'node',
    documentation:
      'Port number that the topology reports for this broker. It is only reported, and Grevy does not listen on it. If you do not set it, a broker of a cluster reports the port on which it listens for other brokers instead, or its gRPC port if the cluster uses an external NATS.',
  }),
  'zeebe.broker.network.commandApi.advertisedHost': optionalText({
    scope: 'node',
    documentation: 'Host that the topology reports to clients, instead of `network.advertisedHost`.',
  }),
  'zeebe.broker.network.commandApi.advertisedPort': optionalInteger({
    ...PORT,
    scope: 'node',
    documentation: 'Port that the topology reports to clients, instead of `commandApi.port`.',
  }),
  'zeebe.broker.network.internalApi.host': optionalText({
    topic: 'cluster',
    scope: 'node',
    documentation:
      'Address of the port for other brokers and gateways. Defaults to `network.host` if that names a single address, else to the flag `--host`, else to all addresses.',
  }),
  'zeebe.broker.network.internalApi.port': integer({
    topic: 'cluster',
    default: 26502,
    ...PORT,
    scope: 'node',
    documentation: 'Port for other brokers and gateways. It is the only port used between machines.',
  }),
  'zeebe.broker.network.internalApi.advertisedHost': optionalText({
    topic: 'cluster',
    scope: 'node',
    documentation: 'Host at which other brokers reach this one.',
  }),
  'zeebe.broker.network.internalApi.advertisedPort': optionalInteger({
    topic: 'cluster',
    ...PORT,
    scope: 'node',
    documentation: 'Port at which other brokers reach this one.',
  }),
  'zeebe.broker.network.security.enabled': toggle({
    topic: 'tls',
    default: false,
    scope: 'node',
    documentation: 'Whether brokers and gateways use TLS between each other, each with its own certificate.',
  }),
  'zeebe.broker.network.security.certificateChainPath': optionalText({
    topic: 'tls',
    scope: 'node',
    documentation: 'PEM file with the certificate chain of this broker.',
  }),
  'zeebe.broker.network.security.privateKeyPath': optionalText({
    topic: 'tls',
    scope: 'node',
    documentation: 'PEM file with the private key of the certificate.',
  }),
});
