/** What a broker says of itself when it comes to others. */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime } from '@grevy/protocol';
import type { Restore } from '@grevy/scaling';
import type { Cluster } from './open-cluster.js';
import type { FillReadModel } from './replicas/read-model-gap.js';
import type { ReplicaProgram } from './threads/replica-messages.js';
import type { LeadershipSettings } from './roles/leadership-settings.js';

export interface JoiningBroker {
  readonly version: string;
  /** Address that clients are shown. */
  readonly host: string;
  readonly port: number;
  readonly leadership: LeadershipSettings;
  /** For replicas on the broker's thread; undefined when it keeps no history. */
  readonly fillReadModel?: FillReadModel | undefined;
  /** Whether the read model of a replica has no gap and keeps up with the log; undefined when it keeps no history. */
  readonly isReadModelCaughtUp?: ((partitionId: number) => boolean) | undefined;
  /** For replicas on other threads; without it there are none. */
  readonly replicaProgram?: ReplicaProgram;
  /** See `ClusterSettings.bringsData`; `prepare` has to call `Cluster.bootstrap` then. */
  readonly bringsData?: boolean;
  /** Of the data of a single broker, which is shared with gateways or brought into a cluster. */
  readonly restore?: Restore | undefined;
  /** Is called after its admission, before it uses any stream. */
  readonly prepare?: (cluster: Cluster) => Promise<void>;
  readonly logger: BrokerLogger;
  readonly runtime: Runtime;
  /** Aborts when the broker stops before its partitions are open: it waits for no other broker then. */
  readonly stopped?: AbortSignal | undefined;
}
