/** What each broker tells the others, several times a second and at each change: who leads which partition. */
import { isObject } from '../jetstream/jetstream-api.js';
import { isShape, type ClusterShape } from '../partition-distribution.js';

export type ReplicaRole = 'leader' | 'resigned' | 'follower' | 'failed';

export interface PartitionBeat {
  readonly partitionId: number;
  readonly role: ReplicaRole;
  /** The highest one that it has heard of. */
  readonly epoch: number;
  /** Last entry of the log that it has read or written. */
  readonly entry: number;
  /** The broker that is to lead next; a leader that resigns names it. */
  readonly successor?: number;
  /** The last entry of its epoch; a leader that resigns with nothing on its way says it. */
  readonly finalEntry?: number;
  /** Position from which on it still has to read the log; undefined when it does not say. */
  readonly neededPosition?: number;
  /** Whether it takes no commands for the time being. */
  readonly isUnhealthy?: boolean;
}

export interface NodeBeat {
  readonly nodeId: number;
  /** Tells the starts of a broker apart. */
  readonly member: string;
  readonly version: string;
  /** Address that clients are shown. */
  readonly host: string;
  readonly port: number;
  /** Its clock when it said so. */
  readonly wallMs?: number;
  /** The highest feature level that it can read; a broker that names none reads the initial one. */
  readonly featureLevel?: number;
  readonly shape: ClusterShape;
  readonly partitions: readonly PartitionBeat[];
}

/** What all beats of a process say. */
export type BrokerIdentity = Omit<NodeBeat, 'partitions' | 'wallMs' | 'featureLevel'>;

const ROLES: readonly unknown[] = ['leader', 'resigned', 'follower', 'failed'];
const decoder = new TextDecoder();

export function encodeBeat(beat: NodeBeat): Uint8Array {
  return Buffer.from(JSON.stringify(beat));
}

/** What was decoded already: all that listen in a process get the same bytes. */
const decoded = new WeakMap<Uint8Array, { readonly beat: NodeBeat | undefined }>();

/** Undefined for what is none, or one of a version that cannot be understood. */
export function decodeBeat(bytes: Uint8Array): NodeBeat | undefined {
  const known = decoded.get(bytes);
  if (known !== undefined) return known.beat;
  const parsed = parse(bytes);
  const beat = isBeat(parsed) ? parsed : undefined;
  decoded.set(bytes, { beat });
  return beat;
}

function parse(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(decoder.decode(bytes));
  } catch {
    return undefined;
  }
}

function isBeat(value: unknown): value is NodeBeat {
  if (!isObject(value)) return false;
  const { nodeId, member, version, host, port, shape, partitions } = value;
  return (
    typeof nodeId === 'number' &&
    typeof member === 'string' &&
    typeof version === 'string' &&
    typeof host === 'string' &&
    typeof port === 'number' &&
    isShape(shape) &&
    Array.isArray(partitions) &&
    partitions.every(isPartitionBeat)
  );
}

function isPartitionBeat(value: unknown): boolean {
  if (!isObject(value)) return false;
  const { partitionId, role, epoch, entry } = value;
  return [partitionId, epoch, entry].every(Number.isSafeInteger) && ROLES.includes(role);
}
