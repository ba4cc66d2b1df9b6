/** The port between gateway and brokers. Types only: its implementations live where the transport lives. */
import type { Key } from '../key.js';
import type { ResponseRecord, Sender } from '../record.js';
import type { RejectionType } from '../rejections.js';
import type { CommandIntentOf, ValueOf, ValueType } from '../value-types.js';
import type { Delivery } from './delivery.js';

export interface PartitionTopology {
  readonly partitionId: number;
  /** Role of that broker. */
  readonly leader: boolean;
  /** Which of the partition's leaders, one after the other, it is; 0 or undefined where there is never another one. */
  readonly epoch?: number;
  /** DEAD after an error that only a restart may cure. */
  readonly health: 'HEALTHY' | 'UNHEALTHY' | 'DEAD';
  /** Only while a change of the cluster adds this replica or removes it. */
  readonly change?: 'JOINING' | 'LEAVING';
}

export interface BrokerTopology {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly version: string;
  readonly partitions: readonly PartitionTopology[];
}

/** Which partitions take the commands that have no key. Both counts are at most the number of partitions. */
export interface Routing {
  readonly version: number;
  /** Partitions 1 to this count take new process instances. It is raised once new partitions have all definitions. */
  readonly requestPartitionCount: number;
  /** Correlation keys and business ids are hashed over partitions 1 to this count. It is the count of the first start, for ever. */
  readonly messagePartitionCount: number;
}

export interface ClusterTopology {
  readonly clusterSize: number;
  /** Including the brokers that are down. Undefined until the cluster has changed: they count from 0 then. */
  readonly brokerIds?: readonly number[] | undefined;
  /** All partitions that searches and job activation have to cover. */
  readonly partitionsCount: number;
  readonly replicationFactor: number;
  /** Undefined while no partitions have been added: all of them take everything. */
  readonly routing?: Routing | undefined;
  /** The highest feature level that all brokers are known to read, while that is not the latest one. */
  readonly lowerFeatureLevel?: number | undefined;
  /** A random ID of a broker outside a cluster, for as long as it runs. All such brokers report the same address by default. */
  readonly singleBrokerId?: string | undefined;
  /** Identifies the restore with which the installation began, if it did. */
  readonly restoreId?: string | undefined;
  /** Whether a broker runs as a restored copy. After a release, that lasts until each has been restarted. */
  readonly isCopy?: true | undefined;
  readonly brokers: readonly BrokerTopology[];
}

/** A command for the leader of a partition. */
export interface CommandRequest<V extends ValueType = ValueType> {
  readonly partitionId: number;
  /** The leader that it is for: no other one takes it. Undefined: whoever leads. */
  readonly epoch?: number | undefined;
  readonly valueType: V;
  readonly intent: CommandIntentOf<V>;
  readonly key: Key;
  readonly value: ValueOf<V>;
  readonly authorizedTenants: readonly string[];
  /** What the client calls the operation; every record that results from the command has it too. */
  readonly operationReference?: bigint | undefined;
  /** Undefined where clients do not sign in. */
  readonly sender?: Sender | undefined;
  /** Whether the gateway has lately rejected such commands, after they had waited for capacity in vain. No log stores this. */
  readonly isGatewayRejecting?: boolean | undefined;
  /** Only between partitions, once the cluster has the feature level for it. */
  readonly delivery?: Delivery | undefined;
}

/**
 * Why no engine answered. A code says what is known about the command:
 * only after RESOURCE_EXHAUSTED, PARTITION_LEADER_MISMATCH and NOT_SENT it is certain that no log holds it.
 */
export type CommandFailureCode =
  | 'RESOURCE_EXHAUSTED'
  | 'PARTITION_LEADER_MISMATCH'
  | 'MALFORMED_REQUEST'
  | 'INTERNAL_ERROR'
  | 'TIMEOUT'
  /** The command needs a higher feature level than the cluster has. No log holds it. */
  | 'UPGRADE_NOT_FINISHED'
  /** No log holds the command, and none will: it may be sent again, to another partition too. */
  | 'NOT_SENT'
  /** The command may be on a log, and may still be processed: it must not be sent again. */
  | 'OUTCOME_UNKNOWN';

export type CommandOutcome =
  | {
      readonly kind: 'accepted';
      readonly record: ResponseRecord;
      /** Whoever has read the partition's log up to here has seen all that the command did at once. */
      readonly position?: number;
    }
  | {
      readonly kind: 'rejected';
      readonly rejectionType: RejectionType;
      readonly reason: string;
      /** Intent of the refused command. */
      readonly intent: string;
    }
  | {
      readonly kind: 'failed';
      readonly code: CommandFailureCode;
      readonly message: string;
      /** The client is to hear of it at once: a limit that somebody has set is not to be waited out. */
      readonly isFinal?: true;
    };

/** Hears how a command has ended, once. */
export type Respond = (outcome: CommandOutcome) => void;

/** What takes commands: a partition, or a link to where it is. */
export interface CommandTarget {
  /** The id of the request; undefined when it was refused and has been answered. */
  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): number | undefined;
  /** Nobody waits for the request any longer; its command is processed all the same. */
  forget(requestId: number): void;
}

/** What a worker that streams jobs asks for. */
export interface JobStreamSpec {
  readonly jobType: string;
  readonly worker: string;
  readonly timeoutMs: number;
  readonly fetchVariables: readonly string[];
  readonly tenantIds: readonly string[];
  /** The processes whose jobs the worker may get; undefined for all. */
  readonly processIds?: readonly string[] | undefined;
  /** Whether each job gets a new lease token. */
  readonly withLease?: boolean | undefined;
  /** Whether pushed jobs have their business ids. A broker adds them only on request. */
  readonly fetchesBusinessIds?: boolean | undefined;
  /**
   * Marks the subscription of a gateway's long polls, which is no worker's stream. A push to it only offers a job,
   * and has nothing but the job's key. Its result says whether a poll has sent an activation (ADR 28).
   */
  readonly isPollSubscription?: boolean | undefined;
}

export interface PushedJob {
  readonly key: Key;
  readonly job: ValueOf<'JOB'>;
}

export interface JobStreamHandle {
  close(): void;
}

export interface Bus {
  /** Whether `openJobStream` takes subscriptions. Without them, polls learn of jobs only from announcements. */
  readonly offersJobs?: boolean | undefined;
  /** Undefined until the cluster is known. */
  topology(): ClusterTopology | undefined;
  /** Returns a function that stops the calls. */
  onTopologyChange(listener: () => void): () => void;
  /** Never rejects: every failure is an outcome. */
  send<V extends ValueType>(request: CommandRequest<V>, timeoutMs: number): Promise<CommandOutcome>;
  /** Returns a function that stops the calls. */
  onJobsAvailable(listener: (jobType: string, partitionId: number) => void): () => void;
  /** Reports each new connection to a partition's leader, before which announcements may have been lost. Only a cluster has these. */
  onReconnect?(listener: (partitionId: number) => void): () => void;
  /** `push` resolves to false, or rejects, if nobody took the job. */
  openJobStream(spec: JobStreamSpec, push: (job: PushedJob) => Promise<boolean>): JobStreamHandle;
}
