/** Joins the broker of a server to its cluster. */
import { join } from 'node:path';
import { ConfigurationFile } from '@grevy/broker';
import type { JoinedCluster, JoiningBroker } from '@grevy/cluster';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { sharesLogs } from '../configuration/cluster-options.js';
import { fillReplicaReadModel } from '../read-model/fill-gap.js';
import type { ServerOptions } from '../server-options.js';
import { replicaProgram } from './replica-program.js';

interface OwnBroker extends Pick<JoiningBroker, 'host' | 'port' | 'version' | 'isReadModelCaughtUp'> {
  /** The bytes that must stay free on the disk. */
  readonly reservedBytes: number;
}

/** Returns undefined for a single broker with only its own gateway. */
export async function joinBroker(
  options: ServerOptions,
  { reservedBytes, isReadModelCaughtUp, ...identity }: OwnBroker,
): Promise<JoinedCluster | undefined> {
  const { cluster, dataDirectory, readModel, documents, logger, stopped } = options;
  if (cluster === undefined) return undefined;
  if (dataDirectory === undefined) {
    throw new Error('Several brokers need a data directory each: start without --ephemeral.');
  }
  const history = readModel && { dataDirectory, reservedBytes };
  const { settings: configured, ...leadership } = cluster;
  const settings = { ...configured, directory: join(dataDirectory, 'nats') };
  const broker: JoiningBroker = {
    ...identity,
    leadership,
    fillReadModel: fillReplicaReadModel(history, logger),
    isReadModelCaughtUp: readModel && isReadModelCaughtUp,
    replicaProgram: replicaProgram(history),
    logger,
    runtime: SYSTEM_RUNTIME,
    stopped,
  };
  // A single broker does not load the conversion code, which only a cluster with shared logs needs.
  if (!sharesLogs(cluster)) {
    const restore = (await ConfigurationFile.stored(dataDirectory))?.restore;
    return (await import('@grevy/cluster')).joinCluster(settings, { ...broker, restore });
  }
  const { joinWithData } = await import('../conversion/join-with-data.js');
  return joinWithData({ dataDirectory, settings, documents, reservedBytes, logger, stopped }, broker);
}
