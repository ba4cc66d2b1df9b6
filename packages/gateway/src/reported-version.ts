/** The version that clients are told. They choose their features by it, so it must not promise more than the cluster accepts. */
import { type ClusterTopology, FEATURE_LEVELS } from '@grevy/protocol';

export const VERSION_8_9 = '8.9.0';
export const VERSION_8_10 = '8.10.0';

/** @param version the one that the settings ask for */
export function reportedVersion(version: string, cluster: ClusterTopology | undefined): string {
  const isUpgraded =
    cluster !== undefined && (cluster.lowerFeatureLevel ?? Infinity) >= FEATURE_LEVELS.ENGINE_OF_8_10;
  return version === VERSION_8_10 && !isUpgraded ? VERSION_8_9 : version;
}
