/** The read models of a broker that is one of several: one for each partition that it has a replica of. */
import type { PartitionPort, Transfers } from '@grevy/broker';
import type { JoinedCluster } from '@grevy/cluster';
import { ReadModelUnavailableError } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { rm } from 'node:fs/promises';
import { clusterReadModel } from '../cluster/cluster-read-model.js';
import { ReadModelCopies } from '../cluster/read-model-copies.js';
import { IncidentLog } from '../logging/incident-log.js';
import { OtherReplicas } from './other-replicas.js';
import { ReplicaReadModel } from './replica-read-model.js';
import type { ServerReadModel } from './server-read-model.js';
import { readModelDirectory, startReadModelFile, type ReadModelContext } from './start-read-model.js';

/**
 * Starts the read models of a broker's replicas.
 * @param stopped aborts if the server is stopped before its start has finished
 */
export function startReplicaReadModels(
  context: ReadModelContext & { readonly dataDirectory: string; readonly transfers: Transfers },
  { requests, replicaSetOf }: JoinedCluster,
  stopped: AbortSignal | undefined,
): ServerReadModel {
  const { dataDirectory, transfers, requireSpace, logger } = context;
  const runtime = SYSTEM_RUNTIME;
  const incidents = new IncidentLog(logger, () => runtime.now(), context.maskedVariables);
  const replicas = new Map<number, ReplicaReadModel>();
  /** The partitions that have opened and are waiting for `start` to be called. The list is undefined after that call. */
  let waiting: PartitionPort[] | undefined = [];
  const open = async (partitionId: number): Promise<ReplicaReadModel> => {
    const isLedHere = () => requests.partitions?.[partitionId - 1]?.nodeIds[0] === requests.nodeId;
    const startFile = async () => {
      const started = await startReadModelFile(context, partitionId);
      started.readModel.onChange((change) => {
        if (isLedHere()) requests.publish(change);
      });
      started.onIncidents((notification) => {
        if (isLedHere()) incidents.report(notification, started.readModel);
      });
      return started;
    };
    const replicaSet = replicaSetOf?.(partitionId);
    const sources = () => replicaSet?.electable.filter((nodeId) => nodeId !== requests.nodeId) ?? [];
    const others = new OtherReplicas({
      requests,
      partitionId,
      nodeIds: sources,
      transfers,
      requireSpace,
      runtime,
    });
    const isJoining = () => replicaSet?.ownState === 'JOINING';
    const options = { partitionId, startFile, others, isJoining, runtime, logger, stopped };
    return new ReplicaReadModel(options, await startFile());
  };
  const replicaOf = (partitionId: number): ReplicaReadModel => {
    const replica = replicas.get(partitionId);
    if (replica !== undefined) return replica;
    throw new ReadModelUnavailableError(`This broker has no replica of partition ${partitionId}.`);
  };
  const all = () => [...replicas.values()];
  const copies = new ReadModelCopies(replicaOf, runtime);
  return {
    readModel: clusterReadModel(requests),
    isOneFile: false,
    copies,
    async beforeOpen(partitionId) {
      const replica = await open(partitionId);
      replicas.set(partitionId, replica);
      return [replica.exporter];
    },
    afterOpen(partition) {
      if (waiting === undefined) void replicaOf(partition.partitionId).start(partition);
      else waiting.push(partition);
    },
    async beforeClose(partitionId) {
      waiting = waiting?.filter((partition) => partition.partitionId !== partitionId);
      await replicas.get(partitionId)?.stopRepairs();
    },
    async afterClose(partitionId) {
      const replica = replicas.get(partitionId);
      replicas.delete(partitionId);
      await replica?.close();
    },
    delete: (partitionId) =>
      rm(readModelDirectory(dataDirectory, partitionId), { recursive: true, force: true }),
    async start() {
      const partitions = waiting ?? [];
      waiting = undefined;
      await Promise.all(partitions.map((partition) => replicaOf(partition.partitionId).start(partition)));
    },
    ownReadModel: (partitionId) => replicaOf(partitionId).forQueries(),
    isCaughtUp: (partitionId) => replicas.get(partitionId)?.isCaughtUp === true,
    progress: () => Promise.resolve(all().map((replica) => replica.progress)),
    missingHistory: () => all().flatMap((replica) => replica.missingHistory),
    async acceptLoss(partitionIds) {
      for (const partitionId of partitionIds) await replicaOf(partitionId).acceptLoss();
    },
    failure: () =>
      all()
        // A joining replica's failure is not reported, because the cluster does not rely on that replica yet.
        .filter((replica) => !replica.isJoining)
        .map((replica) => replica.failure)
        .find((failure) => failure !== undefined),
    files: () => all().map((replica) => replica.file),
    async openImage(partitionId) {
      await replicaOf(partitionId).repaired();
      return replicaOf(partitionId).openImage();
    },
    async stopRepairs() {
      waiting = [];
      await Promise.all(all().map((replica) => replica.stopRepairs()));
    },
    async close() {
      await copies.close();
      await Promise.all(all().map((replica) => replica.close()));
    },
  };
}
