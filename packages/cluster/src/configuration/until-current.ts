/** A starting broker learns the current configuration before it opens a replica: it may have been removed while it was down. */
import type { ClusterChannel } from '../cluster-channel.js';
import { untilAnswered, type WaitingOptions } from '../jetstream/until-answered.js';
import { CONFIGURATION_WAIT_MS } from '../limits.js';
import type { ClusterMember } from '../nats/own-nats.js';
import { decodeHeartbeat } from '../roles/node-heartbeat.js';
import { versionOf } from './cluster-layout.js';

export interface UntilCurrentOptions
  extends WaitingOptions, Pick<ClusterMember, 'configuration' | 'appliedVersion'> {
  readonly channel: ClusterChannel;
  /** Rejects unless the server of this broker belongs to a JetStream that has a leader. */
  readonly pingJetStream: () => Promise<unknown>;
}

/**
 * Waits until the configuration is known to be current, from a response of its stream's leader or from a running broker's
 * heartbeat.
 * @throws {ClusterError} CLOSED
 */
export async function untilConfigurationIsCurrent(options: UntilCurrentOptions): Promise<void> {
  const { channel, configuration, appliedVersion, pingJetStream, runtime } = options;
  let heardVersion = 0;
  let jetStreamSinceMs: number | undefined;
  const unsubscribe = channel.subscribe('beat', ({ bytes }) => {
    const heartbeat = decodeHeartbeat(bytes);
    if (heartbeat !== undefined) heardVersion = Math.max(heardVersion, versionOf(heartbeat));
  });
  const attempt = async (): Promise<void> => {
    try {
      await configuration.refresh();
    } catch (error) {
      configuration.heardOf(heardVersion);
      if (heardVersion > configuration.current.version) throw error;
      if (heardVersion === 0) {
        // If JetStream itself works, stop waiting after `CONFIGURATION_WAIT_MS`. In a large cluster, the stream that stores the
        // configuration may have lost its majority of replicas. Most partitions may still have their majorities, and could run.
        await pingJetStream();
        jetStreamSinceMs ??= runtime.monotonicMs();
        if (runtime.monotonicMs() - jetStreamSinceMs < CONFIGURATION_WAIT_MS) throw error;
      }
    }
    if (appliedVersion() < configuration.current.version) throw new Error('nats-server is changing its role');
  };
  await untilAnswered('a majority of the brokers', attempt, options).finally(unsubscribe);
}
