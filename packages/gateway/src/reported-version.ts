/**
 * The version that the gateway reports to clients. Clients choose features by it, so it must not promise more than the cluster
 * supports.
 */
import { type ClusterTopology, FEATURE_LEVELS } from '@grevy/protocol';

export const VERSION_8_9 = '8.9.0';
export const VERSION_8_10 = '8.10.0';

/** Returns the configured version, but 8.9 instead of 8.10 until every broker supports 8.10. */
export function reportedVersion(version: string, cluster: ClusterTopology | undefined): string {
  const isUpgraded =
    cluster !== undefined && (cluster.lowerFeatureLevel ?? Infinity) >= FEATURE_LEVELS.ENGINE_OF_8_10;
  return version === VERSION_8_10 && !isUpgraded ? VERSION_8_9 : version;
}
