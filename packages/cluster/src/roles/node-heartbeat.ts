/** The heartbeat that each broker publishes periodically and at each change. It says who leads which partition. */
import type { DiskSpace } from '@grevy/broker';
import type { TransferProgress } from '@grevy/protocol';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { isClusterLayout, type AnnouncedCluster } from '../configuration/cluster-layout.js';
import { isObject } from '../jetstream/jetstream-api.js';
import { isClusterDimensions } from '@grevy/scaling';

/** A leader that has stepped down is `resigned`: brokers of every version read that value. */
export type ReplicaRole = 'leader' | 'resigned' | 'follower' | 'failed';

/** What an operator has paused on a replica. */
export interface Pauses {
  readonly isProcessingPaused?: true;
  readonly exportingPause?: 'PAUSED' | 'SOFT_PAUSED';
}

export interface PartitionHeartbeat extends Pauses {
  readonly partitionId: number;
  readonly role: ReplicaRole;
  /** The highest one that it has heard of. */
  readonly epoch: number;
  /** Last entry of the log that it has read or written. */
  readonly entry: number;
  /** The broker that is to lead next; a leader that steps down names it. */
  readonly successor?: number;
  /** The last entry of its epoch; a leader that steps down with nothing on its way says it. */
  readonly finalEntry?: number;
  /** Position from which on it still has to read the log; undefined when it does not say. */
  readonly neededPosition?: number;
  /** Whether it takes no commands for the time being. */
  readonly isUnhealthy?: boolean;
  /** Whether it leads, but its log makes no progress. */
  readonly isStalled?: true;
  /** Whether it would reject commands as the leader, as with too little disk space. */
  readonly isBlocked?: true;
  /** Whether the replica's read model cannot be written. */
  readonly isHistoryFailing?: true;
  /** Whether it could lead at once: it follows the end of the log, and its read model has no gap. */
  readonly isCaughtUp?: boolean;
  /** Only while a change of the cluster adds this replica or removes it. */
  readonly change?: 'JOINING' | 'LEAVING';
  /** The snapshot that a follower is downloading, or that a leader is uploading. */
  readonly transfer?: TransferProgress | undefined;
}

/** A broker's evidence that its links and its disk work (ADR 35). */
export interface Fitness {
  /** The members, brokers and gateways alike, that it has a link with in both directions. It is one of them. */
  readonly links: readonly string[];
  /** The partitions whose leaders it hears. */
  readonly heardPartitions: readonly number[];
  /** The latency of its disk. */
  readonly syncMs: number;
}

export interface NodeHeartbeat extends AnnouncedCluster {
  readonly nodeId: number;
  /** Tells the starts of a broker apart. */
  readonly member: string;
  /** Whether the broker was started as part of a restored copy. */
  readonly isCopy?: true;
  readonly version: string;
  /** Address that clients are shown. */
  readonly host: string;
  readonly port: number;
  /** Its clock when it said so. */
  readonly wallMs?: number;
  /** The highest feature level that it can read; a broker that names none reads the initial one. */
  readonly featureLevel?: number;
  /** See `ObservedBroker.configurationVersion`. */
  readonly configurationVersion?: number | undefined;
  /** Whether heartbeats at the reduced rate are enough for it (heartbeat-rate.ts). */
  readonly isIdle?: true;
  readonly fitness?: Fitness | undefined;
  /** Undefined if the disk is not monitored. */
  readonly disk?: DiskSpace | undefined;
  readonly partitions: readonly PartitionHeartbeat[];
}

/** What the heartbeats of a process say besides its partitions. */
export type BrokerIdentity = Omit<
  NodeHeartbeat,
  'partitions' | 'wallMs' | 'featureLevel' | 'configurationVersion' | 'isIdle' | 'fitness' | 'disk'
>;

const ROLES: readonly unknown[] = ['leader', 'resigned', 'follower', 'failed'];
const decoder = new TextDecoder();

export function encodeHeartbeat(heartbeat: NodeHeartbeat): Uint8Array {
  return Buffer.from(JSON.stringify(heartbeat));
}

/** What was decoded already: all that listen in a process get the same bytes. */
const decoded = new WeakMap<Uint8Array, { readonly heartbeat: NodeHeartbeat | undefined }>();

/** Undefined for what is none, or one of a version that cannot be understood. */
export function decodeHeartbeat(bytes: Uint8Array): NodeHeartbeat | undefined {
  const known = decoded.get(bytes);
  if (known !== undefined) return known.heartbeat;
  const parsed = tryParseJson(decoder.decode(bytes));
  const heartbeat = isHeartbeat(parsed) ? parsed : undefined;
  decoded.set(bytes, { heartbeat });
  return heartbeat;
}

function isHeartbeat(value: unknown): value is NodeHeartbeat {
  if (!isObject(value)) return false;
  const { nodeId, member, version, host, port, shape, layout, fitness, partitions } = value;
  return (
    typeof nodeId === 'number' &&
    typeof member === 'string' &&
    typeof version === 'string' &&
    typeof host === 'string' &&
    typeof port === 'number' &&
    isClusterDimensions(shape) &&
    (layout === undefined || isClusterLayout(layout)) &&
    (fitness === undefined || isFitness(fitness)) &&
    Array.isArray(partitions) &&
    partitions.every(isPartitionHeartbeat)
  );
}

function isFitness(value: unknown): boolean {
  if (!isObject(value)) return false;
  const { links, heardPartitions, syncMs } = value;
  return Array.isArray(links) && Array.isArray(heardPartitions) && typeof syncMs === 'number';
}

function isPartitionHeartbeat(value: unknown): boolean {
  if (!isObject(value)) return false;
  const { partitionId, role, epoch, entry } = value;
  return [partitionId, epoch, entry].every(Number.isSafeInteger) && ROLES.includes(role);
}
