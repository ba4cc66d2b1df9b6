/**
 * Admits a starting broker to a cluster that runs on an external NATS. The broker has no `nats-server` of its own that would have
 * to join. It only checks that it has reached the right cluster, and whether it is a member.
 */
import type { ConfigurationFile } from '@grevy/broker';
import {
  brokerOf,
  type ClusterConfiguration,
  hasChanged,
  initialConfiguration,
  isCopy,
} from '@grevy/scaling';
import type { NatsConnection } from '@nats-io/transport-node';
import { clusterExistsError, readFromAnyReplica } from '../bootstrap-configuration.js';
import { ClusterError } from '../cluster-error.js';
import type { ClusterSettings } from '../cluster-settings.js';
import { ConfigurationStream } from '../configuration/configuration-stream.js';
import { isUnfinished } from '../installation/restore-id.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';

/**
 * Checks that the broker may join the cluster on an external NATS. It waits for a response from NATS only if the broker was
 * restored, or is not a member according to its last known configuration.
 * @throws {ClusterError} SETTINGS, CLOSED
 */
export function admitToExistingNats(
  settings: ClusterSettings,
  known: ConfigurationFile,
  connection: NatsConnection,
  waiting: WaitingOptions,
): Promise<void> {
  const { clusterName, nodeId } = settings;
  const isMember = brokerOf(known.current, nodeId) !== undefined;
  const attempt = async (): Promise<void> => {
    const stream = new ConfigurationStream(connection, clusterName);
    const stored = await stream.readFromAnyReplica();
    const isBound = isMember && hasChanged(known.current) && !isUnfinished(settings.restoreId);
    // The restore ID differs from the one that this broker knows, which suggests a different installation. But the configuration
    // came from a replica that may lag, so read it again from the stream's leader before refusing to start.
    if (isBound && stored?.restore?.id !== known.current.restore?.id)
      refuseOtherInstallation(known.current, (await stream.readFromLeader())?.configuration, clusterName);
    if (stored !== undefined && settings.bringsData === true) throw clusterExistsError(settings);
    if (stored !== undefined && hasChanged(stored))
      return isMember ? known.follow(stored) : known.replace(stored);
    if (isMember && hasChanged(known.current)) return;
    const createdWith = await readFromAnyReplica(connection, settings);
    if (createdWith === undefined) {
      if (isMember) return;
      throw new Error(`broker ${nodeId} can only be added to a cluster that is running`);
    }
    if (nodeId >= createdWith.clusterSize)
      return known.replace(initialConfiguration(clusterName, createdWith));
    if (!isMember) throw new Error('no replica of the configuration responds');
  };
  return untilAnswered('the cluster', attempt, waiting);
}

/**
 * Throws if the cluster on this NATS is a different installation than the one that the broker's data belongs to.
 * If NATS has no cluster configuration at all, a broker with data restored from a backup as a copy throws, and its caller
 * retries. Any other broker continues, and checks later whether its logs are lost.
 */
function refuseOtherInstallation(
  known: ClusterConfiguration,
  stored: ClusterConfiguration | undefined,
  clusterName: string,
): void {
  if (stored === undefined) {
    if (isCopy(known))
      throw new Error(`this NATS has no restored copy with the cluster name '${clusterName}'`);
  } else if (stored.restore?.id !== known.restore?.id) {
    throw new ClusterError(
      'SETTINGS',
      `The cluster '${clusterName}' on this NATS is another installation than that of this broker's data, such as a restored copy ` +
        'or its original. Start the broker with its own cluster name and NATS, or with an empty data directory.',
    );
  }
}
