/** Rejects settings with which a cluster could not start, or would be open to unauthorized processes. */
import { BlockList, isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { MAX_REPLICATION_FACTOR } from '@grevy/scaling';
import { ClusterError } from './cluster-error.js';
import type { ClusterSettings, MemberSettings } from './cluster-settings.js';
import { MIN_SECRET_LENGTH } from './limits.js';

/** Addresses that the internet does not route: RFC 1918, 4193, 6598, loopback and link-local. */
const PRIVATE = new BlockList();
for (const [network, prefix] of [
  ['10.0.0.0', 8],
  ['172.16.0.0', 12],
  ['192.168.0.0', 16],
  ['100.64.0.0', 10],
  ['127.0.0.0', 8],
  ['169.254.0.0', 16],
] as const) {
  PRIVATE.addSubnet(network, prefix, 'ipv4');
}
for (const [network, prefix] of [
  ['::1', 128],
  ['fc00::', 7],
  ['fe80::', 10],
] as const) {
  PRIVATE.addSubnet(network, prefix, 'ipv6');
}

/** Matches a loopback host, with or without a port. */
const LOOPBACK = /^(?:localhost|127(?:\.\d+){3}|\[?::1\]?)(?::\d+)?$/;

/**
 * Validates the cluster settings of a broker.
 * @throws {ClusterError} SETTINGS
 */
export function checkSettings(settings: ClusterSettings, ownAddresses = addressesOfMachine()): void {
  refuse(problemOfBroker(settings));
  checkMemberSettings(settings, ownAddresses);
}

/** Returns a warning if the replication factor is even, which works but adds no fault tolerance. */
export function warningOf({ replicationFactor }: ClusterSettings): string | undefined {
  if (replicationFactor % 2 === 1) return undefined;
  return (
    `Replication factor ${replicationFactor} is even: partitions survive the loss of no more brokers than with ` +
    `${replicationFactor - 1}, since a majority of the replicas must be available.`
  );
}

/**
 * Returns a warning if this process listens on loopback although it has remote contact points, because other machines could not
 * connect to it.
 */
export function loopbackWarningOf(settings: Omit<MemberSettings, 'directory'>): string | undefined {
  const { internalApi, initialContactPoints } = settings;
  const remote = initialContactPoints.find((point) => point.trim() !== '' && !LOOPBACK.test(point.trim()));
  if (remote === undefined || internalApi.advertised !== undefined || !LOOPBACK.test(internalApi.host))
    return undefined;
  return (
    `Port ${internalApi.port} listens on ${internalApi.host} only, so brokers on other machines, such as ${remote.trim()}, ` +
    'cannot connect to it. Set zeebe.broker.network.internalApi.host, or zeebe.gateway.cluster.host for a standalone gateway.'
  );
}

/**
 * Checks the settings that brokers and gateways have in common.
 * @throws {ClusterError} SETTINGS
 */
export function checkMemberSettings(
  settings: Omit<MemberSettings, 'directory'>,
  ownAddresses = addressesOfMachine(),
): void {
  refuse(problemOfMember(settings, ownAddresses));
}

function refuse(problem: string | undefined): void {
  if (problem !== undefined) throw new ClusterError('SETTINGS', problem);
}

function problemOfBroker(settings: ClusterSettings): string | undefined {
  const { nodeId, clusterSize, replicationFactor, existingNats } = settings;
  // A node ID beyond the cluster size is invalid only for a single broker. In a cluster, such a broker waits until it is added.
  const isAlone = clusterSize === 1 && existingNats === undefined;
  if (nodeId < 0 || (isAlone && nodeId > 0)) {
    return `Node id ${nodeId} needs to be non negative and smaller then cluster size ${clusterSize}.`;
  }
  if (replicationFactor < 1 || replicationFactor > clusterSize) {
    return `Replication factor ${replicationFactor} needs to be larger then zero and not larger then cluster size ${clusterSize}.`;
  }
  if (replicationFactor > MAX_REPLICATION_FACTOR) {
    return `Replication factor ${replicationFactor}: at most ${MAX_REPLICATION_FACTOR} are possible.`;
  }
  return undefined;
}

function problemOfMember(
  { clusterName, secret, nextSecret, tls, internalApi, existingNats }: Omit<MemberSettings, 'directory'>,
  ownAddresses: readonly string[],
): string | undefined {
  if (!/^[A-Za-z0-9_-]+$/.test(clusterName)) {
    return `Cluster name '${clusterName}' may contain letters, digits, '-' and '_' only.`;
  }
  // An external NATS does its own authentication, so the secret is not checked.
  if (existingNats !== undefined) return undefined;
  if (secret !== undefined && secret.length < MIN_SECRET_LENGTH) {
    return `The secret of the cluster has ${secret.length} characters, it needs at least ${MIN_SECRET_LENGTH}.`;
  }
  if (nextSecret !== undefined && nextSecret.length < MIN_SECRET_LENGTH) {
    return `The next secret of the cluster has ${nextSecret.length} characters, it needs at least ${MIN_SECRET_LENGTH}.`;
  }
  if (secret === undefined && tls === undefined && !listensPrivately(internalApi.host, ownAddresses)) {
    return (
      `Port ${internalApi.port} would be open to everybody, and no secret is set. Set GREVY_CLUSTER_SECRET to the same ` +
      'text on all brokers and gateways, or use network.security, or bind network.internalApi.host to a private address.'
    );
  }
  return undefined;
}

/**
 * Whether the host is reachable only from private networks. A DNS name counts as public, because its address may change. The
 * machine's own name may resolve to any of its addresses.
 */
function listensPrivately(host: string, ownAddresses: readonly string[]): boolean {
  if (host === 'localhost') return true;
  return ['0.0.0.0', '::', hostname()].includes(host) ? ownAddresses.every(isPrivate) : isPrivate(host);
}

function isPrivate(address: string): boolean {
  const family = isIP(address);
  return family !== 0 && PRIVATE.check(address, family === 4 ? 'ipv4' : 'ipv6');
}

function addressesOfMachine(): readonly string[] {
  return Object.values(networkInterfaces()).flatMap((addresses) =>
    (addresses ?? []).map(({ address }) => address),
  );
}
