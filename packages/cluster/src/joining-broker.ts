/** The description that a broker gives of itself when it joins a cluster. */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime } from '@grevy/protocol';
import type { Restore } from '@grevy/scaling';
import type { Cluster } from './open-cluster.js';
import type { FillReadModel } from './replicas/read-model-gap.js';
import type { ReplicaProgram } from './threads/replica-messages.js';
import type { LeadershipSettings } from './roles/leadership-settings.js';

export interface JoiningBroker {
  readonly version: string;
  /** The address that is advertised to clients. */
  readonly host: string;
  readonly port: number;
  readonly leadership: LeadershipSettings;
  /**
   * Restores the data that a replica's read model lacks after log compaction, for replicas on the broker's main thread. It is
   * undefined if the broker has no read model.
   */
  readonly fillReadModel?: FillReadModel | undefined;
  /** Whether the read model of a replica has no gap and keeps up with the log; undefined if the broker has no read model. */
  readonly isReadModelCaughtUp?: ((partitionId: number) => boolean) | undefined;
  /** The program that worker threads run to host replicas. If it is omitted, all replicas run on the broker's main thread. */
  readonly replicaProgram?: ReplicaProgram;
  /**
   * Whether the broker brings the data of a single broker (see `ClusterSettings.bringsData`). If so, `prepare` has to call
   * `Cluster.bootstrap`.
   */
  readonly bringsData?: boolean;
  /**
   * Identifies the restore, if this is a single broker whose data was restored from a backup. It is needed when the broker serves
   * standalone gateways or is converted into a cluster.
   */
  readonly restore?: Restore | undefined;
  /** Called after the broker's admission, before the broker uses any stream. */
  readonly prepare?: (cluster: Cluster) => Promise<void>;
  readonly logger: BrokerLogger;
  readonly runtime: Runtime;
  /** Aborts if the broker stops before its partitions are open, which ends any wait for other brokers. */
  readonly stopped?: AbortSignal | undefined;
}
