/** A broker on an external NATS has no server to admit. It only has to learn whether it is a member, and of what. */
import type { ConfigurationFile } from '@grevy/broker';
import { brokerOf, hasChanged, initialConfiguration } from '@grevy/scaling';
import type { NatsConnection } from '@nats-io/transport-node';
import { clusterExistsError, readFromAnyReplica } from '../bootstrap-configuration.js';
import type { ClusterSettings } from '../cluster-settings.js';
import { ConfigurationStream } from '../configuration/configuration-stream.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';

/** Only a broker that is no member, as far as it knows, waits for a response. @throws {ClusterError} SETTINGS, CLOSED */
export function admitToExistingNats(
  settings: ClusterSettings,
  known: ConfigurationFile,
  connection: NatsConnection,
  waiting: WaitingOptions,
): Promise<void> {
  const { clusterName, nodeId } = settings;
  const isMember = brokerOf(known.current, nodeId) !== undefined;
  const attempt = async (): Promise<void> => {
    const stored = await new ConfigurationStream(connection, clusterName).readFromAnyReplica();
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
