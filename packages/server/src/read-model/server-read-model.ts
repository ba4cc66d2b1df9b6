/** What a server remembers. A broker that is one of several has a read model for each of its partitions, as others have. */
import type { BrokerLogger, ExporterSpec, PartitionDirectories } from '@grevy/broker';
import type { JoinedCluster } from '@grevy/cluster';
import { READ_MODEL_FILE, type Progress, type ReadModel, type StartedReadModel } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { clusterReadModel } from '../cluster/cluster-read-model.js';
import { fetchReadModel, ReadModelCopies } from '../cluster/read-model-copies.js';
import type { ReadModelSettings } from '../configuration/read-model-options.js';
import { IncidentLog } from '../logging/incident-log.js';
import { healthOf, type ReadModelHealth } from './read-model-health.js';
import { historyDirectory, openReadModelIn, startReadModelIn } from './start-read-model.js';

export interface ServerReadModel extends ReadModelHealth {
  /** Answers for every partition, wherever it is led. */
  readonly readModel: ReadModel;
  /** That of a partition which this broker has. */
  ownReadModel(partitionId: number): ReadModel | undefined;
  /** How far those of this broker are. */
  progress(): Promise<readonly Progress[]>;
  /** They feed it. */
  readonly exporters: readonly ExporterSpec[];
  /** For other replicas of the same partitions; undefined where there are none. */
  readonly copies?: ReadModelCopies;
  /** Close the partitions first. */
  close(): Promise<void>;
}

export interface ServerReadModelOptions {
  readonly settings: ReadModelSettings;
  readonly dataDirectory: string | undefined;
  readonly partitions: readonly PartitionDirectories[];
  readonly cluster: JoinedCluster | undefined;
  readonly logger: BrokerLogger;
}

export async function startServerReadModel(options: ServerReadModelOptions): Promise<ServerReadModel> {
  const { settings, dataDirectory, partitions, cluster, logger } = options;
  if (cluster?.openPartition !== undefined && dataDirectory !== undefined) {
    return startReplicaReadModels(settings, dataDirectory, cluster, logger);
  }
  const started = await startReadModelIn(settings, dataDirectory, partitions, logger);
  const { readModel, exporter } = started;
  if (cluster !== undefined) readModel.onChange((change) => cluster.requests.publish(change));
  return {
    readModel,
    ownReadModel: () => readModel,
    progress: () => readModel.progress(),
    ...healthOf([started]),
    exporters: [exporter],
    close: () => started.close(),
  };
}

async function startReplicaReadModels(
  settings: ReadModelSettings,
  dataDirectory: string,
  { partitionIds, requests, othersMayHaveReadModel }: JoinedCluster,
  logger: BrokerLogger,
): Promise<ServerReadModel> {
  const incidents = new IncidentLog(logger, () => SYSTEM_RUNTIME.now());
  const histories = new Map<number, StartedReadModel>();
  const isLedHere = (partitionId: number) =>
    requests.partitions?.[partitionId - 1]?.nodeIds[0] === requests.nodeId;
  for (const partitionId of partitionIds) {
    const directory = join(historyDirectory(dataDirectory), String(partitionId));
    await mkdir(directory, { recursive: true });
    const file = join(directory, READ_MODEL_FILE);
    // At the first start of a cluster, nobody has any.
    const isMissing = !existsSync(file) && (await othersMayHaveReadModel?.(partitionId)) === true;
    if (isMissing && (await fetchReadModel(requests, partitionId, file, SYSTEM_RUNTIME))) {
      logger.info({ partitionId }, `The history of partition ${partitionId} was fetched from another broker`);
    }
    const started = await openReadModelIn(settings, directory, logger);
    histories.set(partitionId, started);
    started.readModel.onChange((change) => {
      if (isLedHere(partitionId)) requests.publish(change);
    });
    started.onIncidents((notification) => {
      if (isLedHere(partitionId)) incidents.report(notification);
    });
  }
  const copies = new ReadModelCopies(
    historyDirectory(dataDirectory),
    async (partitionId, file) => {
      const started = histories.get(partitionId);
      if (started === undefined) throw new Error(`This broker has no history of partition ${partitionId}.`);
      await started.copyInto(file);
    },
    SYSTEM_RUNTIME,
  );
  return {
    readModel: clusterReadModel(requests),
    ownReadModel: (partitionId) => histories.get(partitionId)?.readModel,
    async progress() {
      const all = await Promise.all([...histories.values()].map(({ readModel }) => readModel.progress()));
      return all.flat();
    },
    ...healthOf([...histories.values()]),
    exporters: [...histories].map(([partitionId, { exporter }]) => ({
      ...exporter,
      partitionId,
      runsOnEachReplica: true,
    })),
    copies,
    async close() {
      await copies.close();
      await Promise.all([...histories.values()].map((started) => started.close()));
    },
  };
}
