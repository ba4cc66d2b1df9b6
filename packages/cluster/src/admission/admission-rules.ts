/**
 * Decides whether a broker may start JetStream. Once it does, its `nats-server` is a voter and counts for every majority, so a
 * broker that does not belong to the cluster must be refused before that (ADR 163).
 */
import { ADMISSION_LISTEN_MS, ADMISSION_TIMEOUT_MS } from '../limits.js';
import { formatDimensions, hasSameDimensions, type ClusterDimensions } from '@grevy/scaling';
import { otherSettingsMessage } from '../bootstrap-configuration.js';
import { duplicateNodeIdMessage } from '../roles/node-ids.js';

/** The description that a broker announces to brokers that want to join. */
export interface Candidate {
  readonly nodeId: number;
  /** A unique ID for this start of the broker. */
  readonly member: string;
  readonly address: string;
  readonly shape: ClusterDimensions;
  /**
   * Whether the broker has data of the cluster. It is false for an empty directory, and for a bootstrapping broker until the
   * cluster exists.
   */
  readonly hasData: boolean;
  /** The version of the configuration that the broker knows, if that configuration lists the broker as a member. */
  readonly memberOfVersion?: number | undefined;
  /** Whether the broker still waits to be admitted. */
  readonly isWaiting: boolean;
}

export interface Peer extends Candidate {
  /** The time from the peer's first message to its latest message. */
  readonly heardForMs: number;
}

export interface Observations {
  /** The other brokers that are running. */
  readonly peers: readonly Peer[];
  /** The dimensions with which the cluster was created; undefined until a replica has responded. */
  readonly createdWith: ClusterDimensions | undefined;
  /** The version of the configuration that a replica has reported; undefined until a replica has responded. */
  readonly storedVersion?: number | undefined;
  /** Whether this broker's data directory records that the cluster has been changed since it was created. */
  readonly hasSeenChange?: boolean;
  readonly sinceStartMs: number;
  /** The time since the first message from any other broker or replica. */
  readonly sinceContactMs: number;
}

export type Verdict =
  /** Bootstrap a new cluster, because all brokers are running and none has data. */
  | { readonly kind: 'found' }
  /** The cluster exists. Its configuration says whether this broker is a member, or waits to be added. */
  | { readonly kind: 'join' }
  | { readonly kind: 'wait'; readonly reason: string }
  | { readonly kind: 'refuse'; readonly reason: string };

export function admissionVerdict(own: Candidate, observations: Observations): Verdict {
  const { peers, createdWith, sinceStartMs, sinceContactMs } = observations;
  const isOutside = own.nodeId >= (createdWith ?? own.shape).clusterSize;
  if (isOutside || hasClusterChanged(observations)) return verdictByConfiguration(own, observations);
  if (createdWith !== undefined && !hasSameDimensions(createdWith, own.shape)) {
    // This broker's settings differ from those with which the cluster was created. That is fine if the cluster has been scaled
    // since, so the broker first listens to the others' heartbeats before it refuses to start.
    if (observations.storedVersion === undefined && sinceContactMs < ADMISSION_LISTEN_MS) {
      return { kind: 'wait', reason: 'the other brokers have not been heard yet' };
    }
    return { kind: 'refuse', reason: otherSettingsMessage(createdWith, own.shape) };
  }
  const duplicate = peers.find(({ nodeId }) => nodeId === own.nodeId);
  if (duplicate !== undefined) return verdictOnDuplicate(own, duplicate);

  const founders = peers.filter(({ nodeId, shape }) => nodeId < shape.clusterSize);
  const alike = [own, ...founders.filter(({ shape }) => hasSameDimensions(shape, own.shape))];
  // The decision is delayed, so that a broker with the same node ID has time to be heard.
  if (sinceContactMs >= ADMISSION_LISTEN_MS) {
    if (createdWith !== undefined || isMajority(alike.filter(({ hasData }) => hasData)))
      return { kind: 'join' };
    if (nodeIdsOf(alike).size === own.shape.clusterSize) {
      return { kind: alike.some(({ hasData }) => hasData) ? 'join' : 'found' };
    }
  }
  const outvoting = outvotingConfiguration(alike, founders);
  if (outvoting !== undefined && sinceContactMs >= ADMISSION_TIMEOUT_MS) {
    const reason =
      `Most brokers are configured with ${formatDimensions(outvoting)}; this broker is configured with ` +
      `${formatDimensions(own.shape)}. Give all brokers the same settings.`;
    return { kind: 'refuse', reason };
  }
  // After the timeout, a broker with data joins even though no majority has confirmed its settings. It is already a Raft voter,
  // and the other brokers may be unable to form a majority without it.
  if (own.hasData && outvoting === undefined && sinceStartMs >= ADMISSION_TIMEOUT_MS) return { kind: 'join' };
  return { kind: 'wait', reason: whoIsMissing(own, alike, peers) };
}

function hasClusterChanged({ peers, storedVersion = 1, hasSeenChange = false }: Observations): boolean {
  return hasSeenChange || storedVersion > 1 || peers.some(({ memberOfVersion = 1 }) => memberOfVersion > 1);
}

/**
 * Decides on the admission of a broker that is being added to a cluster, or whose cluster has been scaled. Its own settings do
 * not describe that cluster, so it never bootstraps one, and waits until it has the newest configuration.
 */
function verdictByConfiguration(own: Candidate, observations: Observations): Verdict {
  const { peers, createdWith, storedVersion, sinceContactMs } = observations;
  const duplicate = peers.find(({ nodeId }) => nodeId === own.nodeId);
  if (duplicate !== undefined) return verdictOnDuplicate(own, duplicate);
  if (hasClusterChanged(observations)) {
    if (
      storedVersion === undefined ||
      peers.some(({ memberOfVersion = 1 }) => memberOfVersion > storedVersion)
    ) {
      return { kind: 'wait', reason: 'no replica responds with the newest configuration of the cluster' };
    }
  } else if (createdWith === undefined) {
    return { kind: 'wait', reason: `broker ${own.nodeId} can only be added to a cluster that is running` };
  }
  return sinceContactMs >= ADMISSION_LISTEN_MS
    ? { kind: 'join' }
    : { kind: 'wait', reason: 'another broker with this node id may not have been heard yet' };
}

/**
 * Decides between two brokers with the same node ID. If both are waiting, exactly one is refused: the broker without data, or
 * else the broker with the higher member ID.
 */
function verdictOnDuplicate(own: Candidate, duplicate: Peer): Verdict {
  const isPreferred = own.hasData === duplicate.hasData ? own.member < duplicate.member : own.hasData;
  // A message with this node ID may be a late one from this broker's own previous process. The duplicate therefore counts as
  // another running broker only if it keeps sending.
  const isRunning = duplicate.heardForMs >= ADMISSION_LISTEN_MS;
  return isRunning && !(duplicate.isWaiting && isPreferred)
    ? { kind: 'refuse', reason: duplicateNodeIdMessage(own.nodeId, duplicate.address) }
    : { kind: 'wait', reason: `${duplicate.address} also has node id ${own.nodeId}` };
}

/**
 * Looks for a group of peers whose cluster settings outvote this broker's, and returns their settings or undefined. The group
 * must be a majority of the cluster size that it has configured. It must also be larger than `alike`, the brokers that agree with
 * this broker.
 */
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

/** Whether a group of brokers with the same settings is a majority of the cluster that those settings describe. */
function isMajority(group: readonly Candidate[]): boolean {
  return nodeIdsOf(group).size > (group[0]?.shape.clusterSize ?? 0) / 2;
}

function nodeIdsOf(group: readonly Candidate[]): ReadonlySet<number> {
  return new Set(group.map(({ nodeId }) => nodeId));
}
