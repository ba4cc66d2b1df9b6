/** The read models of a broker that is one of several: one for each partition that it has a replica of. */
import type { JoinedCluster } from '@grevy/cluster';
import { ReadModelUnavailableError } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { clusterReadModel } from '../cluster/cluster-read-model.js';
import { ReadModelCopies } from '../cluster/read-model-copies.js';
import { IncidentLog } from '../logging/incident-log.js';
import { OtherReplicas } from './other-replicas.js';
import { ReplicaReadModel } from './replica-read-model.js';
import type { ServerReadModel } from './server-read-model.js';
import { readModelDirectory, startReadModelFile, type ReadModelContext } from './start-read-model.js';

/** @param stopped aborts when the server stops before it has started */
export async function startReplicaReadModels(
  context: ReadModelContext & { readonly dataDirectory: string },
  { requests, replicaSetOf }: JoinedCluster,
  stopped: AbortSignal | undefined,
): Promise<ServerReadModel> {
  const { dataDirectory, partitions, logger } = context;
  const runtime = SYSTEM_RUNTIME;
  const incidents = new IncidentLog(logger, () => runtime.now());
  const replicas = new Map<number, ReplicaReadModel>();
  for (const partitionId of partitions.keys()) {
    const isLedHere = () => requests.partitions?.[partitionId - 1]?.nodeIds[0] === requests.nodeId;
    const startFile = async () => {
      const started = await startReadModelFile(context, partitionId);
      started.readModel.onChange((change) => {
        if (isLedHere()) requests.publish(change);
      });
      started.onIncidents((notification) => {
        if (isLedHere()) incidents.report(notification);
      });
      return started;
    };
    const replicaSet = replicaSetOf?.(partitionId);
    const sources = () => replicaSet?.electable.filter((nodeId) => nodeId !== requests.nodeId) ?? [];
    const others = new OtherReplicas(requests, partitionId, sources);
    const isJoining = () => replicaSet?.ownState === 'JOINING';
    const options = { partitionId, startFile, others, isJoining, runtime, logger, stopped };
    replicas.set(partitionId, new ReplicaReadModel(options, await startFile()));
  }
  const replicaOf = (partitionId: number): ReplicaReadModel => {
    const replica = replicas.get(partitionId);
    if (replica !== undefined) return replica;
    throw new ReadModelUnavailableError(`This broker has no replica of partition ${partitionId}.`);
  };
  const all = [...replicas.values()];
  const copies = new ReadModelCopies(readModelDirectory(dataDirectory), replicaOf, runtime);
  return {
    readModel: clusterReadModel(requests),
    exporters: all.map(({ exporter }) => exporter),
    isOneFile: false,
    copies,
    async start(broker) {
      await Promise.all(
        broker.partitions.map((partition) => replicaOf(partition.partitionId).start(partition)),
      );
    },
    ownReadModel: (partitionId) => replicaOf(partitionId).forQueries(),
    isCaughtUp: (partitionId) => replicas.get(partitionId)?.isCaughtUp === true,
    progress: () => Promise.resolve(all.map((replica) => replica.progress)),
    failure: () => all.map((replica) => replica.failure).find((failure) => failure !== undefined),
    async copyInto(partitionId, target) {
      await replicaOf(partitionId).repaired();
      await replicaOf(partitionId).copyInto(target);
    },
    async stopRepairs() {
      await Promise.all(all.map((replica) => replica.stopRepairs()));
    },
    async close() {
      await copies.close();
      await Promise.all(all.map((replica) => replica.close()));
    },
  };
}
