/** Connects the coordinator to a broker: to its cluster, or, for a single broker, to itself. */
import type { Broker, BrokerLogger } from '@grevy/broker';
import type { JoinedCluster } from '@grevy/cluster';
import type { Backups } from '@grevy/management';
import { LATEST_FEATURE_LEVEL } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { DONE, partitionScaling, refusal, type ClusterActions, type Refusal } from '@grevy/scaling';
import { Coordinator, COORDINATING_PARTITION_ID } from '@grevy/scaling/changes';
import { runningPurge } from './purge-partitions.js';
import { runningHold } from './running-hold.js';

export interface ScalingBroker {
  readonly broker: Broker;
  readonly cluster: JoinedCluster | undefined;
  /** The server's backups, or undefined if it has no backup store. */
  readonly backups: Backups | undefined;
  readonly logger: BrokerLogger;
}

export function startCoordinator({ broker, cluster, backups, logger }: ScalingBroker): Coordinator {
  const isSingleBroker = cluster?.configurationStore === undefined;
  const store = cluster?.configurationStore ?? broker.configurationStore;
  if (store === undefined) throw new Error('Neither the broker nor its cluster stores a configuration.');
  const done = () => Promise.resolve(DONE);
  const actions: ClusterActions = {
    observe: cluster?.observe ?? (() => observeSingleBroker(broker)),
    voters: cluster?.voters ?? { add: done, remove: done },
    streams: cluster?.streams ?? { place: done },
    partitions: partitionScaling({ bus: broker.bus }),
    rebalance: () => broker.rebalance(),
  };
  return new Coordinator({
    store,
    actions,
    isSingleBroker,
    isLeader: () => isSingleBroker || leadsCoordinatingPartition(broker),
    findConflict: async () =>
      (await runningPurge(broker.bus)) ?? (await runningHold(broker.bus)) ?? (await runningBackup(backups)),
    runtime: SYSTEM_RUNTIME,
    logger,
  });
}

function leadsCoordinatingPartition({ partitions }: Broker): boolean {
  return partitions.some(
    ({ partitionId, epoch }) => partitionId === COORDINATING_PARTITION_ID && epoch !== undefined,
  );
}

function observeSingleBroker({ bus, configuration }: Broker): ReturnType<ClusterActions['observe']> {
  return (bus.topology()?.brokers ?? []).map(({ nodeId, version, partitions }) => ({
    brokerId: nodeId,
    version,
    featureLevel: LATEST_FEATURE_LEVEL,
    configurationVersion: configuration.current.version,
    replicas: partitions.map(({ partitionId, leader }) => ({
      partitionId,
      role: leader ? 'leader' : 'failed',
      isCaughtUp: leader,
    })),
  }));
}

async function runningBackup(backups: Backups | undefined): Promise<Refusal | undefined> {
  // A failed listing is ignored, because an unreachable store has no running backup and must not prevent the removal of a lost
  // broker.
  const all = (await backups?.all().catch(() => undefined)) ?? [];
  const backupId = all.find(({ state }) => state === 'IN_PROGRESS')?.backupId;
  if (backupId === undefined) return undefined;
  return refusal(
    'conflict',
    `Backup ${backupId} is in progress. Repeat the request when it is complete, or delete it (DELETE /actuator/backups/${backupId}).`,
  );
}
