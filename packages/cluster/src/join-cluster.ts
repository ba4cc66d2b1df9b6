/** Joins a broker to a cluster, with a `nats-server` beside the broker. */
import { randomBytes } from 'node:crypto';
import { loopbackWarningOf, warningOf } from './check-settings.js';
import { ClusterError } from './cluster-error.js';
import type { ClusterSettings } from './cluster-settings.js';
import { clusteredBroker } from './clustered-broker.js';
import { logMembership } from './configuration/log-membership.js';
import type { JoinedCluster } from './joined-cluster.js';
import type { JoiningBroker } from './joining-broker.js';
import { advertisedAddress } from './nats/server-configuration.js';
import { openCluster } from './open-cluster.js';
import { activePartitionsOf, isolatedRestoreId, partitionsToOpen } from '@grevy/scaling';
import { NodeIds } from './roles/node-ids.js';
import { shareBroker } from './share-broker.js';
import { ReplicaThreads } from './threads/replica-threads.js';
import { UpgradeWindow } from './upgrade-window.js';

/**
 * Starts the `nats-server` beside the broker and waits for its admission. At a cluster's first start, that means waiting for all
 * brokers. The partitions later wait for their own majorities.
 * @throws {ClusterError} SETTINGS, NO_SERVER, SERVER_FAILED, SKIPPED_VERSION
 */
export async function joinCluster(settings: ClusterSettings, broker: JoiningBroker): Promise<JoinedCluster> {
  if (settings.clusterSize === 1 && settings.existingNats === undefined) return shareBroker(settings, broker);
  const { bringsData = false, logger, runtime, stopped } = broker;
  const onWaiting = (reason: string) => logger.warn({}, reason);
  const restoreId = isolatedRestoreId(broker.restore);
  const cluster = await openCluster({ ...settings, bringsData, restoreId }, { runtime, onWaiting, stopped });
  for (const warning of [warningOf(settings), loopbackWarningOf(settings)]) {
    if (warning !== undefined) logger.warn({}, warning);
  }
  const { nodeId } = settings;
  const upgradeWindow = new UpgradeWindow(cluster.channel, runtime, logger);
  const otherNodeIds = cluster.configuration.current.brokers
    .map(({ id }) => id)
    .filter((id) => id !== nodeId);
  try {
    await upgradeWindow.untilChecked(cluster.admitted, otherNodeIds);
    await cluster.untilConfigurationIsCurrent();
    await broker.prepare?.(cluster);
  } catch (error) {
    await cluster.close();
    throw error;
  }
  const member = randomBytes(8).toString('hex');
  logMembership(cluster.configuration, settings, logger);
  const partitionIds = partitionsToOpen(cluster.configuration.current, nodeId);
  const nodeIds = new NodeIds({ nodeId, member, channel: cluster.channel, runtime });
  // A broker's settings and node ID are normally checked when it opens a log. A broker without active partitions may never open a
  // log, so its settings and node ID are checked here.
  if (activePartitionsOf(cluster.configuration.current, nodeId).length === 0) {
    try {
      await cluster.refuseOtherSettings();
      await nodeIds.refuseTwin();
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }
  // The node ID and the versions are checked again when a replica opens, because other brokers may have started since the first
  // check.
  const mayJoin = () => nodeIds.refuseTwin().then(() => upgradeWindow.refuseSkippedVersion());
  const { replicaProgram: program } = broker;
  const threads = program && new ReplicaThreads({ ...broker, cluster, settings, program, mayJoin });
  // The documents' stream is created now and not at the first upload, because NATS may refuse to create a stream while one of its
  // brokers is down.
  if (partitionIds.includes(1)) {
    cluster.ensureDocuments().catch((error: unknown) => {
      // Other errors are not logged here, because they also fail the start of the partitions, which report them.
      if (error instanceof ClusterError && error.code === 'OTHER_STREAM')
        logger.error({ error }, error.message);
    });
  }
  const hasAlerts = cluster.server !== undefined;
  const route = cluster.server && {
    advertised: advertisedAddress(settings),
    port: settings.internalApi.port,
  };
  const joined = clusteredBroker({ cluster, settings, broker, member, mayJoin, hasAlerts, route, threads });
  return {
    ...joined,
    documents: cluster.documents,
    configurationStore: cluster.configuration,
    voters: cluster.voters,
    logFollowers: cluster.logFollowers,
    natsReport: cluster.natsReport,
    storeReports: cluster.storeReports,
  };
}
