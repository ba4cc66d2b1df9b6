/**
 * Lists the stores of a broker from which deleted values have to be erased, and provides the metrics of that erasure (ADR 278).
 */
import type { Broker, PartitionPort } from '@grevy/broker';
import { ERASURE_DEADLINE_MS } from '@grevy/broker/default-settings';
import type { JoinedCluster } from '@grevy/cluster';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { registerScrapedMetrics } from '../metrics/scraped-metrics.js';
import type { ServerReadModel } from '../read-model/server-read-model.js';
import type { ServerOptions } from '../server-options.js';
import { type ErasedStore, ErasureSchedule, type ErasureScheduleOptions } from './erasure-schedule.js';
import { ErasureTimes } from './erasure-times.js';
import { leftoverStores, type LeftoverOptions } from './leftover-files.js';

export interface ErasedBroker extends Pick<LeftoverOptions, 'dataDirectory' | 'startedMs'> {
  readonly broker: Broker;
  readonly cluster: JoinedCluster | undefined;
  readonly history: ServerReadModel | undefined;
  /** Disk space that must stay free. */
  readonly reservedBytes: number;
}

export async function startErasure(erased: ErasedBroker, options: ServerOptions): Promise<ErasureSchedule> {
  const deadlineMs = () => (options.rules?.options ?? options).erasureDeadlineMs ?? ERASURE_DEADLINE_MS;
  const { broker, cluster, dataDirectory } = erased;
  const runtime = SYSTEM_RUNTIME;
  const clock = broker.adjustableClock;
  const now = () => ({ systemMs: runtime.now(), engineMs: (clock ?? runtime).now() });
  const groups = storeGroups(erased);
  const times = await ErasureTimes.open(dataDirectory, now());
  const isClockAdjustable = clock !== undefined;
  const schedule = new ErasureSchedule({
    groups,
    nodeId: cluster?.nodeId,
    get deadlineMs() {
      return deadlineMs();
    },
    times,
    now,
    isClockAdjustable,
    runtime,
    logger: options.logger,
  });
  registerScrapedMetrics<readonly ErasedStore[]>(
    broker.metrics.registry,
    () => groups.flatMap((group) => group()),
    [
      {
        name: 'grevy_erasure_deadline_seconds',
        help: 'Time within which deleted values have to leave the files',
        read: () => deadlineMs() / 1000,
      },
      {
        name: 'grevy_erasure_lag_seconds',
        help: 'Time since the last complete erasure pass of a store began',
        labelNames: ['store', 'partition'],
        read: (stores) =>
          stores.map((store) => [
            { store: store.name, ...(store.partitionId !== undefined && { partition: store.partitionId }) },
            schedule.lagMs(store) / 1000,
          ]),
      },
    ],
  );
  return schedule;
}

export function storeGroups(erased: ErasedBroker): ErasureScheduleOptions['groups'] {
  const { broker, cluster, history, reservedBytes } = erased;
  const isRepairing = () => hasDamagedStream(cluster) || (history?.missingHistory().length ?? 0) > 0;
  return [
    () => broker.partitions.flatMap((partition) => replicaStores(partition, reservedBytes)),
    () => (history === undefined ? [] : [historyStore(broker, history)]),
    () => documentStores(broker, cluster),
    () => leftoverStores({ ...erased, hasReadModel: history !== undefined, isRepairing }),
  ];
}

/**
 * Returns the stores of one replica from which deleted data must be erased. The log is included only on the leader, which erases
 * it for all replicas.
 */
function replicaStores(partition: PartitionPort, reservedBytes: number): readonly ErasedStore[] {
  const { partitionId, status } = partition;
  const storeOf = (name: 'log' | 'checkpoint'): ErasedStore => ({
    name,
    partitionId,
    beginPass() {
      const pass = SYSTEM_RUNTIME.monotonicMs();
      return () => partition.operate({ kind: `erase-${name}`, pass, reservedBytes });
    },
  });
  return status.isFollower === true ? [storeOf('checkpoint')] : [storeOf('log'), storeOf('checkpoint')];
}

/**
 * Returns the read model as a store from which deleted values are erased. An erasure pass runs only after the read model has
 * caught up with the deletions in the log.
 */
function historyStore(broker: Broker, history: ServerReadModel): ErasedStore {
  const logEnds = async (): Promise<ReadonlyMap<number, number>> => {
    for (const partition of broker.partitions) await partition.refreshStatus?.();
    return new Map(
      broker.partitions.map(({ partitionId, status }) => [partitionId, status.confirmedPosition]),
    );
  };
  return {
    name: 'history',
    beginPass() {
      let ends: ReadonlyMap<number, number> | undefined;
      return async (pace) => {
        ends ??= await logEnds();
        for (const { partitionId, position } of await history.progress()) {
          if (position < (ends.get(partitionId) ?? 0))
            throw new Error(`The read model of partition ${partitionId} is behind the log.`);
        }
        for (const file of history.files()) await file.erase(pace);
      };
    },
  };
}

/**
 * Returns the document stores from which this broker has to erase deleted data. That is the cluster's NATS stream of documents,
 * if this broker leads partition 1. Other stores keep each document in separate files, so deleting it leaves nothing to erase.
 */
function documentStores(broker: Broker, cluster: JoinedCluster | undefined): readonly ErasedStore[] {
  const erasure = cluster?.documents?.erasure;
  const partition = broker.partitions.find(({ partitionId }) => partitionId === 1);
  if (erasure === undefined || partition === undefined || partition.status.isFollower === true) return [];
  const requireSafeMove = (): void => {
    const { health, isFollower } = partition.status;
    if (isFollower === true || health !== 'HEALTHY' || hasDamagedStream(cluster))
      throw new Error('Partition 1 is unhealthy, or its leader is changing.');
  };
  const beginPass: ErasedStore['beginPass'] = () => {
    let seal: number | undefined;
    return async (pace) => {
      if (await erasure.isClean()) return;
      requireSafeMove();
      seal ??= await erasure.seal();
      await erasure.moveBehind(seal, (done) => pace(done).then(requireSafeMove));
    };
  };
  return [{ name: 'documents', beginPass }];
}

function hasDamagedStream(cluster: JoinedCluster | undefined): boolean {
  return cluster?.storeReports?.().some(({ isDamaged }) => isDamaged) === true;
}
