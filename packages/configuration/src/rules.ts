/** The rules that settings must satisfy together, with Zeebe's error messages (spec 15 §6, §8). */
import { accessSync, constants } from 'node:fs';
import type { Configuration } from './configuration.js';
import { MAX_PORT } from './limits.js';
import { SETTING_ENTRIES, SETTINGS } from './settings/settings.js';
import { originText } from './sources/given-setting.js';
import { isTree } from './values/setting-tree.js';

/** A rule returns the problem, or undefined if the configuration satisfies it. */
type Rule = (configuration: Configuration) => string | undefined;

const NODE_ID: Rule = (configuration) => {
  const nodeId = configuration.value(SETTINGS['zeebe.broker.cluster.nodeId']);
  const clusterSize = configuration.value(SETTINGS['zeebe.broker.cluster.clusterSize']);
  // The node id must be 0 only for a server that runs alone. In a cluster, a broker with an id beyond the cluster size waits
  // until it is added.
  const isAlone = clusterSize === 1 && configuration.value(SETTINGS['grevy.nats.url']).length === 0;
  return nodeId === 0 || (nodeId > 0 && !isAlone)
    ? undefined
    : `Node id ${nodeId} needs to be non negative and smaller then cluster size ${clusterSize}.`;
};

const REPLICATION_FACTOR: Rule = (configuration) => {
  const factor = configuration.value(SETTINGS['zeebe.broker.cluster.replicationFactor']);
  const clusterSize = configuration.value(SETTINGS['zeebe.broker.cluster.clusterSize']);
  return factor > 0 && factor <= clusterSize
    ? undefined
    : `Replication factor ${factor} needs to be larger then zero and not larger then cluster size ${clusterSize}.`;
};

const GATEWAY_PORT: Rule = (configuration) => {
  const port = configuration.value(SETTINGS['zeebe.broker.gateway.network.port']);
  const offset = configuration.value(SETTINGS['zeebe.broker.network.portOffset']);
  const shifted = port + offset * 10;
  return port === 0 || shifted <= MAX_PORT
    ? undefined
    : `zeebe.broker.gateway.network.port (${port}) plus ten times zeebe.broker.network.portOffset (${offset}) is ` +
        `${shifted}, but must not be above ${MAX_PORT}.`;
};

const FREE_SPACE: Rule = (configuration) => {
  const processing = configuration.value(SETTINGS['zeebe.broker.data.disk.freeSpace.processing']);
  const replication = configuration.value(SETTINGS['zeebe.broker.data.disk.freeSpace.replication']);
  return processing > replication
    ? undefined
    : `Minimum free space for processing (${processing}) must be greater than minimum free space for replication ` +
        `(${replication}). Configured values are processing=${processing}, replication=${replication}`;
};

const BROKER_TLS: Rule = (configuration) => {
  if (!configuration.value(SETTINGS['zeebe.broker.network.security.enabled'])) return undefined;
  const chain = configuration.value(SETTINGS['zeebe.broker.network.security.certificateChainPath']);
  const key = configuration.value(SETTINGS['zeebe.broker.network.security.privateKeyPath']);
  if (chain === undefined) {
    return 'Expected to have a valid certificate chain path for network security, but none configured';
  }
  if (key === undefined) {
    return 'Expected to have a valid private key path for network security, but none configured';
  }
  const what = 'Expected the configured network security';
  const fault = 'to point to a readable file, but it does not';
  if (!isReadable(chain)) return `${what} certificate chain path '${chain}' ${fault}`;
  if (!isReadable(key)) return `${what} private key path '${key}' ${fault}`;
  return undefined;
};

const AIMD_BOUNDS: Rule = (configuration) => {
  const lowest = configuration.value(SETTINGS['zeebe.broker.backpressure.aimd.minLimit']);
  const highest = configuration.value(SETTINGS['zeebe.broker.backpressure.aimd.maxLimit']);
  return lowest <= highest
    ? undefined
    : `zeebe.broker.backpressure.aimd.minLimit (${lowest}) must not be above maxLimit (${highest}).`;
};

const BACKUP_STORE: Rule = (configuration) => {
  const store = configuration.value(SETTINGS['zeebe.broker.data.backup.store']);
  const bucket = configuration.value(SETTINGS['zeebe.broker.data.backup.s3.bucketName']) ?? '';
  return store === 'S3' && bucket === ''
    ? 'Configuration for S3 backup store is incomplete. bucketName must not be empty.'
    : undefined;
};

const INTERCEPTORS: Rule = (configuration) => {
  const setting = SETTINGS['zeebe.broker.gateway.interceptors'];
  const [first] = Object.entries(configuration.tree(setting));
  if (first === undefined || setting.effect.kind !== 'refused') return undefined;
  const [index, interceptor] = first;
  const id = isTree(interceptor) ? interceptor['id'] : undefined;
  return `Cannot load interceptor [${String(id ?? index)}]: ${setting.effect.reason}.`;
};

type Path = keyof typeof SETTINGS;

const TOKENS = 'zeebe.broker.gateway.security.authentication.mode';

/**
 * Pairs each security setting with the setting that it needs in order to take effect. If the first is given, the second (or its
 * alternative) must be given explicitly too, even if only to switch it off.
 */
const NEEDED_WITH: readonly (readonly [protection: Path, needed: Path, alternative?: Path])[] = [
  ['zeebe.broker.gateway.security.clientCaPath', 'zeebe.broker.gateway.security.enabled'],
  [
    'grevy.cluster.tlsCaPath',
    'zeebe.broker.network.security.enabled',
    'zeebe.broker.gateway.cluster.security.enabled',
  ],
  ['server.ssl.certificatePrivateKey', 'server.ssl.certificate', 'server.ssl.enabled'],
  ['server.ssl.trustCertificate', 'server.ssl.certificate', 'server.ssl.enabled'],
  ['server.ssl.clientAuth', 'server.ssl.certificate', 'server.ssl.enabled'],
  ['grevy.rest.roles.claim', TOKENS],
  ['grevy.monitor.signIn.clientId', TOKENS],
];

const INCOMPLETE_PROTECTIONS: readonly Rule[] = NEEDED_WITH.map(
  ([protection, needed, alternative = needed]) =>
    (configuration) => {
      const given = (path: Path) => configuration.given(SETTINGS[path]);
      const value = given(protection)?.raw.toString().toLowerCase() ?? 'none';
      if (value === 'none' || given(needed) !== undefined || given(alternative) !== undefined)
        return undefined;
      return `${protection} protects nothing without ${needed}; set that too.`;
    },
);

/**
 * Rejects a token issuer that is given under Camunda's unified setting name while no authentication mode is set. The server would
 * otherwise accept calls without tokens.
 */
const ISSUER_WITHOUT_MODE: Rule = (configuration) => {
  const issuer = 'zeebe.broker.gateway.security.authentication.identity.issuerBackendUrl';
  const name = configuration.given(SETTINGS[issuer])?.unified?.name;
  const isDecided = SETTING_ENTRIES.some(
    ([path, setting]) =>
      (path === TOKENS || path.startsWith('camunda.security.authentication.')) &&
      configuration.given(setting) !== undefined,
  );
  return name === undefined || isDecided
    ? undefined
    : `${name} protects nothing without ${TOKENS}; set that too.`;
};

const ENDPOINT_ACCESS: Rule = (configuration) => {
  const restricted = configuration
    .givenLeaves(SETTINGS['management.endpoint'])
    .find(({ name, raw }) => /\.access$/i.test(name) && raw.toString().toLowerCase() !== 'unrestricted');
  return (
    restricted &&
    `management.endpoint.${restricted.name} (${originText(restricted.origin)}) is about security and is not ` +
      'supported. Use management.endpoint.<id>.enabled instead.'
  );
};

export const RULES: readonly Rule[] = [
  GATEWAY_PORT,
  INTERCEPTORS,
  NODE_ID,
  REPLICATION_FACTOR,
  FREE_SPACE,
  BROKER_TLS,
  AIMD_BOUNDS,
  BACKUP_STORE,
  ENDPOINT_ACCESS,
  ISSUER_WITHOUT_MODE,
  ...INCOMPLETE_PROTECTIONS,
];

function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}
