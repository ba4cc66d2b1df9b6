/** The names that Camunda 8.6 to 8.9 gave to settings of Zeebe 8.3. Each wins over the older one (spec 33 §9). */
import { SETTING_ENTRIES, type AnySetting, type SETTINGS } from './settings.js';

type Path = keyof typeof SETTINGS;

const BROKER = 'zeebe.broker';
const GATEWAY = 'zeebe.broker.gateway';
const IDENTITY = `${GATEWAY}.security.authentication.identity`;
const CLUSTER_TLS = 'camunda.security.transport-layer-security.cluster';
const STORAGE = 'camunda.data.primary-storage';

const NAMES: Readonly<Record<string, Path>> = {
  'camunda.cluster.id': `${BROKER}.cluster.clusterId`,
  'camunda.cluster.name': `${BROKER}.cluster.clusterName`,
  'camunda.cluster.node-id': `${BROKER}.cluster.nodeId`,
  'camunda.cluster.size': `${BROKER}.cluster.clusterSize`,
  'camunda.cluster.partition-count': `${BROKER}.cluster.partitionsCount`,
  'camunda.cluster.replication-factor': `${BROKER}.cluster.replicationFactor`,
  'camunda.cluster.initial-contact-points': `${BROKER}.cluster.initialContactPoints`,
  'camunda.cluster.gateway-id': `${GATEWAY}.cluster.memberId`,
  'camunda.cluster.network.host': `${BROKER}.network.host`,
  'camunda.cluster.network.advertised-host': `${BROKER}.network.advertisedHost`,
  'camunda.cluster.network.port-offset': `${BROKER}.network.portOffset`,
  'camunda.cluster.network.max-message-size': `${BROKER}.network.maxMessageSize`,
  [`${CLUSTER_TLS}.enabled`]: `${BROKER}.network.security.enabled`,
  [`${CLUSTER_TLS}.certificate-chain-path`]: `${BROKER}.network.security.certificateChainPath`,
  [`${CLUSTER_TLS}.certificate-private-key-path`]: `${BROKER}.network.security.privateKeyPath`,
  'camunda.api.grpc.address': `${GATEWAY}.network.host`,
  'camunda.api.grpc.port': `${GATEWAY}.network.port`,
  'camunda.api.grpc.min-keep-alive-interval': `${GATEWAY}.network.minKeepAliveInterval`,
  'camunda.api.grpc.ssl.enabled': `${GATEWAY}.security.enabled`,
  'camunda.api.grpc.ssl.certificate': `${GATEWAY}.security.certificateChainPath`,
  'camunda.api.grpc.ssl.certificate-private-key': `${GATEWAY}.security.privateKeyPath`,
  'camunda.data.snapshot-period': `${BROKER}.data.snapshotPeriod`,
  'camunda.data.exporters': `${BROKER}.exporters`,
  [`${STORAGE}.directory`]: `${BROKER}.data.directory`,
  'camunda.system.clock-controlled': 'zeebe.clock.controlled',
  'camunda.identity.issuer-backend-url': `${IDENTITY}.issuerBackendUrl`,
  'camunda.identity.issuer': `${IDENTITY}.issuer`,
  'camunda.identity.audience': `${IDENTITY}.audience`,
  'camunda.identity.base-url': `${IDENTITY}.baseUrl`,
};

/** The configuration sections that Camunda 8.6 and later have renamed. The settings inside them have kept their names. */
export const UNIFIED_SECTIONS: Readonly<Record<string, string>> = {
  'camunda.cluster.network.command-api': `${BROKER}.network.commandApi`,
  'camunda.cluster.network.internal-api': `${BROKER}.network.internalApi`,
  'camunda.api.long-polling': `${GATEWAY}.longPolling`,
  [`${STORAGE}.disk.free-space`]: `${BROKER}.data.disk.freeSpace`,
  'camunda.data.backup': `${BROKER}.data.backup`,
  [`${STORAGE}.backup`]: `${BROKER}.data.backup`,
};

/**
 * Maps each broker setting to the gateway setting that replaces it on a standalone gateway. This applies when the setting is
 * given by its unified `camunda.*` name.
 */
export const OF_STANDALONE_GATEWAY: Readonly<Record<string, Path>> = {
  [`${BROKER}.cluster.initialContactPoints`]: `${GATEWAY}.cluster.initialContactPoints`,
  [`${BROKER}.cluster.clusterName`]: `${GATEWAY}.cluster.clusterName`,
  [`${BROKER}.network.advertisedHost`]: `${GATEWAY}.cluster.advertisedHost`,
  [`${BROKER}.network.internalApi.host`]: `${GATEWAY}.cluster.host`,
  [`${BROKER}.network.internalApi.port`]: `${GATEWAY}.cluster.port`,
  [`${BROKER}.network.internalApi.advertisedHost`]: `${GATEWAY}.cluster.advertisedHost`,
  [`${BROKER}.network.internalApi.advertisedPort`]: `${GATEWAY}.cluster.advertisedPort`,
  [`${BROKER}.network.security.enabled`]: `${GATEWAY}.cluster.security.enabled`,
  [`${BROKER}.network.security.certificateChainPath`]: `${GATEWAY}.cluster.security.certificateChainPath`,
  [`${BROKER}.network.security.privateKeyPath`]: `${GATEWAY}.cluster.security.privateKeyPath`,
};

/**
 * The broker settings of that table which all members of a cluster share. A standalone gateway takes them under any name, unless
 * it has its own. The others are the address of one broker.
 */
export const SHARED_WITH_GATEWAYS = [
  `${BROKER}.cluster.initialContactPoints`,
  `${BROKER}.cluster.clusterName`,
  `${BROKER}.network.security.enabled`,
  `${BROKER}.network.security.certificateChainPath`,
  `${BROKER}.network.security.privateKeyPath`,
] as const satisfies readonly Path[];

export interface UnifiedName {
  readonly name: string;
  /** The path of the setting that the unified name stands for. */
  readonly path: string;
  readonly setting: AnySetting;
}

export const UNIFIED_NAMES: readonly UnifiedName[] = SETTING_ENTRIES.flatMap(([path, setting]) => {
  const own = Object.keys(NAMES).filter((name) => NAMES[name] === path);
  const inSections = Object.entries(UNIFIED_SECTIONS)
    .filter(([, older]) => path.startsWith(`${older}.`))
    .map(([newer, older]) => newer + withDashes(path.slice(older.length)));
  return [...own, ...inSections].map((name) => ({ name, path, setting }));
});

function withDashes(camelCase: string): string {
  return camelCase.replaceAll(/[A-Z]/g, '-$&').toLowerCase();
}
