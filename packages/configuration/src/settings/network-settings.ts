/** Where the broker listens (spec 15 §8, §10). */
import { DEFAULT_LIMITS } from '@grevy/engine/limits';
import { MAX_PORT } from '../limits.js';
import { dataSize, integer, optionalInteger, optionalText, text, toggle } from '../values/setting-types.js';
import { NO_BROKER_TRAFFIC } from './effects.js';

const PORT = { min: 0, max: MAX_PORT } as const;

export const NETWORK_SETTINGS = {
  'zeebe.broker.network.host': text({
    default: '0.0.0.0',
    documentation: 'Address to listen on, for every port that does not set its own.',
  }),
  'zeebe.broker.network.advertisedHost': optionalText({
    documentation: 'Host that the topology reports to clients. Defaults to the host to listen on.',
  }),
  'zeebe.broker.network.portOffset': integer({
    default: 0,
    min: 0,
    documentation:
      'Ten times this value is added to the gateway port and to the port that the topology reports.',
  }),
  'zeebe.broker.network.maxMessageSize': dataSize({
    field: 'partitions.engine.limits.maxBatchBytes',
    default: DEFAULT_LIMITS.maxBatchBytes,
    min: 1,
    boundsError: 'maxMessageSize must be positive',
    documentation: 'Largest request, and largest batch of records that one command may cause.',
  }),
  'zeebe.broker.network.commandApi.host': optionalText({
    documentation: 'Address for commands from gateways.',
    effect: NO_BROKER_TRAFFIC,
  }),
  'zeebe.broker.network.commandApi.port': integer({
    default: 26501,
    ...PORT,
    documentation: 'Broker port that the topology reports to clients. Nothing listens on it.',
  }),
  'zeebe.broker.network.commandApi.advertisedHost': optionalText({
    documentation: 'Host that the topology reports to clients, instead of `network.advertisedHost`.',
  }),
  'zeebe.broker.network.commandApi.advertisedPort': optionalInteger({
    ...PORT,
    documentation: 'Port that the topology reports to clients, instead of `commandApi.port`.',
  }),
  'zeebe.broker.network.internalApi.host': optionalText({
    documentation:
      'Address to listen on for other brokers and gateways; `network.host` if that names one address, else that of the flag `--host`, else 0.0.0.0, by default.',
  }),
  'zeebe.broker.network.internalApi.port': integer({
    default: 26502,
    ...PORT,
    documentation: 'Port for other brokers and gateways. It is the only port used between machines.',
  }),
  'zeebe.broker.network.internalApi.advertisedHost': optionalText({
    documentation: 'Host at which other brokers reach this one.',
  }),
  'zeebe.broker.network.internalApi.advertisedPort': optionalInteger({
    ...PORT,
    documentation: 'Port at which other brokers reach this one.',
  }),
  'zeebe.broker.network.security.enabled': toggle({
    default: false,
    documentation: 'Whether brokers and gateways talk to each other over TLS, each with a certificate.',
  }),
  'zeebe.broker.network.security.certificateChainPath': optionalText({
    documentation: 'PEM file with the certificate of this broker and the certificates that it trusts.',
  }),
  'zeebe.broker.network.security.privateKeyPath': optionalText({
    documentation: 'PEM file with the private key of the certificate.',
  }),
};
