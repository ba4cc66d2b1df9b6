/**
 * Whether a broker may start JetStream. From that moment its `nats-server` is a voter of the cluster and counts for every
 * majority, so a broker that does not belong must be refused before (ADR 112).
 */
import { ADMISSION_LISTEN_MS, ADMISSION_TIMEOUT_MS } from '../limits.js';
import { formatDimensions, hasSameDimensions, type ClusterDimensions } from '@grevy/scaling';
import { otherSettingsMessage } from '../bootstrap-configuration.js';
import { duplicateNodeIdMessage } from '../roles/node-ids.js';

/** What a broker says of itself to those that want to join. */
export interface Candidate {
  readonly nodeId: number;
  /** Tells the starts of a broker apart. */
  readonly member: string;
  readonly address: string;
  readonly shape: ClusterDimensions;
  /** False for an empty directory, and for a founder until the cluster exists. */
  readonly hasData: boolean;
  /** Whether it still waits to be admitted. */
  readonly isWaiting: boolean;
}

export interface Peer extends Candidate {
  /** From its first message to its latest. */
  readonly heardForMs: number;
}

export interface Observations {
  /** The other brokers that are running. */
  readonly peers: readonly Peer[];
  /** What the cluster was created with; undefined as long as no replica has answered. */
  readonly createdWith: ClusterDimensions | undefined;
  readonly sinceStartMs: number;
  /** Since the first message from any other broker or replica. */
  readonly sinceContactMs: number;
}

export type Verdict =
  /** All brokers are there and none has data. */
  | { readonly kind: 'found' }
  | { readonly kind: 'join' }
  | { readonly kind: 'wait'; readonly reason: string }
  | { readonly kind: 'refuse'; readonly reason: string };

export function admissionVerdict(own: Candidate, observations: Observations): Verdict {
  const { peers, createdWith, sinceStartMs, sinceContactMs } = observations;
  if (createdWith !== undefined && !hasSameDimensions(createdWith, own.shape)) {
    return { kind: 'refuse', reason: otherSettingsMessage(createdWith, own.shape) };
  }
  const duplicate = peers.find(({ nodeId }) => nodeId === own.nodeId);
  if (duplicate !== undefined) return verdictOnDuplicate(own, duplicate);

  const alike = [own, ...peers.filter(({ shape }) => hasSameDimensions(shape, own.shape))];
  // A broker with the same node id needs a moment to be heard.
  if (sinceContactMs >= ADMISSION_LISTEN_MS) {
    if (createdWith !== undefined || isMajority(alike.filter(({ hasData }) => hasData)))
      return { kind: 'join' };
    if (nodeIdsOf(alike).size === own.shape.clusterSize) {
      return { kind: alike.some(({ hasData }) => hasData) ? 'join' : 'found' };
    }
  }
  const outvoting = outvotingConfiguration(alike, peers);
  if (outvoting !== undefined && sinceContactMs >= ADMISSION_TIMEOUT_MS) {
    const reason =
      `Most brokers are configured with ${formatDimensions(outvoting)}; this broker is configured with ` +
      `${formatDimensions(own.shape)}. Give all brokers the same settings.`;
    return { kind: 'refuse', reason };
  }
  // It is a voter already, and may be the one that the others lack for a majority.
  if (own.hasData && outvoting === undefined && sinceStartMs >= ADMISSION_TIMEOUT_MS) return { kind: 'join' };
  return { kind: 'wait', reason: whoIsMissing(own, alike, peers) };
}

/** Of two that both wait, exactly one gives up: the one without data, or else the one with the higher member id. */
function verdictOnDuplicate(own: Candidate, duplicate: Peer): Verdict {
  const isPreferred = own.hasData === duplicate.hasData ? own.member < duplicate.member : own.hasData;
  // The last messages of a predecessor may arrive late. Only a broker that keeps sending is running.
  const isRunning = duplicate.heardForMs >= ADMISSION_LISTEN_MS;
  return isRunning && !(duplicate.isWaiting && isPreferred)
    ? { kind: 'refuse', reason: duplicateNodeIdMessage(own.nodeId, duplicate.address) }
    : { kind: 'wait', reason: `${duplicate.address} also has node id ${own.nodeId}` };
}

/** Other settings that a majority of their cluster has, and more brokers than have those of this one. */
function outvotingConfiguration(
  alike: readonly Candidate[],
  peers: readonly Peer[],
): ClusterDimensions | undefined {
  return peers.find((peer) => {
    const group = peers.filter(({ shape }) => hasSameDimensions(shape, peer.shape));
    return isMajority(group) && nodeIdsOf(group).size > nodeIdsOf(alike).size;
  })?.shape;
}

function whoIsMissing(own: Candidate, alike: readonly Candidate[], peers: readonly Peer[]): string {
  const present = nodeIdsOf(alike);
  const missing = Array.from({ length: own.shape.clusterSize }, (_, nodeId) => nodeId)
    .filter((nodeId) => !present.has(nodeId))
    .map((nodeId) => {
      const other = peers.find((peer) => peer.nodeId === nodeId);
      return other === undefined
        ? `broker ${nodeId} does not respond`
        : `broker ${nodeId} is configured with ${formatDimensions(other.shape)}`;
    });
  const isFirstStart = alike.every(({ hasData }) => !hasData);
  const rule = isFirstStart
    ? [`the first start of a cluster needs all ${own.shape.clusterSize} brokers`]
    : [];
  return [...missing, ...rule].join('; ');
}

/** @param group brokers with the same settings */
function isMajority(group: readonly Candidate[]): boolean {
  return nodeIdsOf(group).size > (group[0]?.shape.clusterSize ?? 0) / 2;
}

function nodeIdsOf(group: readonly Candidate[]): ReadonlySet<number> {
  return new Set(group.map(({ nodeId }) => nodeId));
}
