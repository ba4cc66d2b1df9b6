/** Opens the replica of a partition with its cluster dependencies, on the broker's thread or a worker thread. */
import {
  PartitionHost,
  type PartitionContext,
  type PartitionPort,
  type PartitionSettings,
  type Replica,
  type ReplicaEnvironment,
} from '@grevy/broker';
import type { PartitionLog } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import type { Cluster } from '../open-cluster.js';
import type { ConfigurationSource } from '@grevy/scaling';
import type { LeadershipSettings } from '../roles/leadership-settings.js';
import type { Membership } from '../roles/membership.js';
import { ReplicaSet } from '../roles/replica-set.js';
import { untilCancelled } from '../until-cancelled.js';
import { CheckpointFiles } from './checkpoint-files.js';
import type { FillReadModel } from './read-model-gap.js';
import type { ReplicaDisk } from './replica-disk.js';
import { positionsOfAdded, sharedPositions } from './shared-positions.js';
import { StreamReplica } from './stream-replica.js';

/** What the replicas of a broker have in common. */
export interface ReplicaDependencies {
  /** The cluster's services. Some are optional, because a simulation has no servers that lead streams or store replicas. */
  readonly cluster: Pick<Cluster, 'log' | 'probeLog' | 'logSize' | 'metadata' | 'snapshots'> &
    Partial<Pick<Cluster, 'leadStreamHere' | 'claimStreams' | 'missingReplicas'>>;
  readonly configuration: ConfigurationSource;
  readonly membership: Membership;
  readonly leadership: LeadershipSettings;
  readonly fillReadModel?: FillReadModel | undefined;
  /** Called once the other brokers are reachable, before the replica starts. It rejects if this broker may not join. */
  readonly mayJoin?: (() => Promise<void>) | undefined;
  /** Where a replica keeps its checkpoints; in the data directory by default. */
  readonly openDisk?: ((partitionId: number) => ReplicaDisk) | undefined;
  /** Aborts when the broker is stopped. */
  readonly stopped?: AbortSignal | undefined;
}

/**
 * Opens a replica, and waits for the majority of its log.
 * @throws the errors of `Cluster.log` and `StreamReplica.open`
 */
export function openReplica(
  dependencies: ReplicaDependencies,
  settings: PartitionSettings,
  context: PartitionContext,
  runtime: Runtime,
): Promise<PartitionPort> {
  return PartitionHost.open(settings, context, runtime, (environment) =>
    openStreamReplica(dependencies, environment),
  );
}

async function openStreamReplica(
  dependencies: ReplicaDependencies,
  environment: ReplicaEnvironment,
): Promise<Replica> {
  const { settings, context } = environment;
  const { cluster, configuration, membership, leadership, fillReadModel, mayJoin, openDisk, stopped } =
    dependencies;
  const { partitionId } = settings;
  const disk = openDisk?.(partitionId) ?? checkpointFiles(environment);
  const openingLog = cluster.log(partitionId, disk.checkpoints.position);
  const sharedParts = async () => {
    const log = await openingLog;
    const [metadata, snapshots] = await Promise.all([
      cluster.metadata(partitionId),
      cluster.snapshots(partitionId),
    ]);
    await mayJoin?.();
    return { log, metadata, snapshots };
  };
  const { cancelled } = context;
  const { log, metadata, snapshots } = await untilCancelled(sharedParts(), cancelled).catch(
    async (error: unknown) => {
      openingLog.then((unused) => unused.close()).catch(() => undefined);
      await disk.close();
      throw error;
    },
  );
  return untilStopped(log, [stopped, cancelled], (signal) =>
    StreamReplica.open(
      {
        ...environment,
        disk,
        log,
        compaction: { snapshots, logSize: () => cluster.logSize(partitionId) },
        stream: {
          probe: () => cluster.probeLog(partitionId),
          claim: () => cluster.claimStreams?.(partitionId),
          leadHere: async () => cluster.leadStreamHere?.(partitionId),
          missingReplicas: async () => cluster.missingReplicas?.(partitionId) ?? [],
        },
        fillReadModel,
        membership,
        sharedPositions:
          partitionId > configuration.current.routing.messagePartitionCount
            ? positionsOfAdded(metadata, partitionId, () => cluster.metadata(1))
            : sharedPositions(metadata, partitionId),
        replicas: new ReplicaSet(configuration, partitionId, membership.nodeId),
        leadership,
      },
      signal,
    ),
  );
}

/**
 * Runs the callback `waiting`, which for example downloads a snapshot or waits for a majority of the log's replicas. If one of
 * the signals aborts, the log is closed, which ends the callback's wait.
 */
async function untilStopped<T>(
  log: PartitionLog,
  signals: readonly (AbortSignal | undefined)[],
  waiting: (stopped: AbortSignal) => Promise<T>,
): Promise<T> {
  const close = () => void log.close();
  // A combined signal is used, because Node.js warns about more than ten listeners on one signal, and a broker may have more than
  // ten partitions.
  const own = AbortSignal.any(signals.filter((signal) => signal !== undefined));
  own.addEventListener('abort', close);
  if (own.aborted) close();
  try {
    return await waiting(own);
  } finally {
    own.removeEventListener('abort', close);
  }
}

function checkpointFiles({ settings, context }: ReplicaEnvironment): CheckpointFiles {
  const { directories, partitionId } = settings;
  if (directories === undefined) throw new Error('A replica needs a data directory.');
  const files = new CheckpointFiles(
    directories.state,
    (error, keptAs) =>
      context.logger.error(
        { error, partitionId },
        `The checkpoint of partition ${partitionId} is damaged. It is kept as ${keptAs}, and rebuilt from the snapshot and the log`,
      ),
    settings.diskWatermarks,
  );
  // The writer thread is started now, while the replica serves no commands, so that its start delays none of them.
  files.checkpoints.startWriterThread();
  return files;
}
