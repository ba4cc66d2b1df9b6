/** Settings of Camunda 8.6 and later, and what Grevy has in their place. */
import type { SETTINGS } from '../settings/settings.js';

export type SettingPath = keyof typeof SETTINGS;

export const AUTHENTICATION_MODE = 'zeebe.broker.gateway.security.authentication.mode';
const IDENTITY = 'zeebe.broker.gateway.security.authentication.identity';
const CLUSTER_TLS = 'camunda.security.transport-layer-security.cluster';

/** Names that mean the same as a supported setting, and take the same values. */
export const EQUIVALENTS: Readonly<Record<string, SettingPath>> = {
  'spring.security.oauth2.resourceserver.jwt.issuer-uri': `${IDENTITY}.issuerBackendUrl`,
  'spring.security.oauth2.resourceserver.jwt.jwk-set-uri': `${IDENTITY}.jwksUrl`,
  // The `.env` of the published compose files has this variable.
  'zeebe.authentication.mode': AUTHENTICATION_MODE,
};

export const USE_TOKENS = `To require a token from callers, set ${AUTHENTICATION_MODE}=identity and ${IDENTITY}.issuerBackendUrl.`;

/** The advice for names that have no exact equivalent, by prefix. The first match wins. */
export const ALTERNATIVES: readonly (readonly [prefixes: readonly string[], advice: string])[] = [
  [
    ['camunda.security.authentication.providers'],
    'Grevy takes the tokens of one provider: use camunda.security.authentication.oidc.* instead.',
  ],
  [
    ['camunda.security.authentication.oidc.assertion'],
    'Grevy signs no client assertions: use camunda.security.authentication.oidc.clientSecret instead.',
  ],
  [[CLUSTER_TLS], 'Use zeebe.broker.network.security.* instead.'],
  [['spring.security'], USE_TOKENS],
  [['camunda.api.grpc.ssl'], 'Use zeebe.broker.gateway.security.* with PEM files instead.'],
  [
    ['server.ssl', 'spring.ssl'],
    'Use server.ssl.certificate and server.ssl.certificatePrivateKey with PEM files instead.',
  ],
  [
    ['management.server.ssl'],
    'The management port has no TLS; keep it private with management.server.address.',
  ],
  [['management.endpoint'], 'Use management.endpoint.<id>.enabled instead.'],
  [['camunda.data.backup', 'camunda.data.primary-storage.backup'], 'Use zeebe.broker.data.backup.* instead.'],
  [
    ['zeebe.broker.experimental.partitioning', 'camunda.cluster.partitioning', 'camunda.cluster.zone'],
    'Partitions are always distributed round-robin.',
  ],
  [['camunda.physical-tenants'], 'Start a server for each physical tenant, or use tenants.'],
  [
    ['camunda.secrets.stores'],
    'Mount the secrets as files, and use camunda.secrets.stores.file.default.path instead.',
  ],
  [['camunda.hub'], 'Grevy does not report to Camunda Hub. Its monitor has a page about the cluster.'],
  [['grevy.data.dir'], 'Use zeebe.broker.data.directory instead.'],
];

/**
 * The names that are safe to ignore even though they are in a section about security, the cluster or data, each with the reason.
 */
export const HARMLESS: readonly (readonly [prefixes: readonly string[], reason: string])[] = [
  [
    [
      ...['camunda.data.secondary-storage', 'camunda.database', 'camunda.operate', 'camunda.tasklist'],
      ...['camunda.data.audit-log', 'camunda.rest.query.enabled'],
      ...['camunda.backup.webapps', 'camunda.data.backup.repository-name'],
    ],
    'the read model does this work, and nothing is written to that database',
  ],
  [['camunda.persistent'], 'the monitor has its own rules for browsers'],
  [
    [
      ...['raft', 'membership', 'metadata', 'compression-algorithm']
        .concat('network.socket', 'network.heartbeat')
        .map((name) => `camunda.cluster.${name}`),
      ...['disk.monitoring', 'rocks-db', 'log-stream', 'runtime-directory'].map(
        (name) => `camunda.data.primary-storage.${name}`,
      ),
      ...['camunda.data.export.distribution-interval', 'zeebe.broker.cluster.configManager'],
      ...['cpu-thread-count', 'io-thread-count', 'upgrade', 'validate-restore-config'].map(
        (name) => `camunda.system.${name}`,
      ),
      ...['zeebe.broker.data', 'camunda.data', 'camunda.data.primary-storage'].flatMap((data) =>
        ['max-concurrent-connections', 'connection-acquisition-timeout', 'support-legacy-md5'].map(
          (name) => `${data}.backup.s3.${name}`,
        ),
      ),
      ...['zeebe.broker.network.monitoringApi', 'zeebe.gateway.monitoring'],
    ],
    'they tune parts of Camunda that Grevy does not have',
  ],
  [['camunda.license'], 'Grevy needs no licence key'],
  [['zeebe.host', 'zeebe.broker.data.freeSpace'], 'published files have them, but they name no setting'],
  [
    [
      'zeebe.broker.data.backup.azure',
      'camunda.data.backup.azure',
      'camunda.data.primary-storage.backup.azure',
    ],
    'backups go to a directory or to S3',
  ],
  [['camunda.client', 'zeebe.client'], 'they are meant for clients'],
];
