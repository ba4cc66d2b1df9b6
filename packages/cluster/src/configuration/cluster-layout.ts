/** The part of the configuration that heartbeats carry, so that gateways and threads need not read the configuration itself. */
import type { Routing } from '@grevy/protocol';
import {
  currentDimensions,
  hasChanged,
  type ClusterConfiguration,
  type ClusterDimensions,
} from '@grevy/scaling';
import { isObject } from '../jetstream/jetstream-api.js';

export interface ClusterLayout {
  /** The version of the configuration. */
  readonly version: number;
  readonly brokerIds: readonly number[];
  readonly routing: Routing;
  readonly restoreId?: string | undefined;
}

export interface AnnouncedCluster {
  /** The cluster's dimensions. The field is named `shape` because the heartbeats of all versions use that name. */
  readonly shape: ClusterDimensions;
  /** The layout of a changed cluster. It is undefined for an unchanged cluster, which the dimensions describe fully. */
  readonly layout?: ClusterLayout | undefined;
}

export function announcedCluster(configuration: ClusterConfiguration): AnnouncedCluster {
  const { version, brokers, routing, restore } = configuration;
  const shape = currentDimensions(configuration);
  if (!hasChanged(configuration)) return { shape };
  const brokerIds = brokers.map(({ id }) => id);
  return { shape, layout: { version, brokerIds, routing, ...(restore && { restoreId: restore.id }) } };
}

export function versionOf({ layout }: AnnouncedCluster): number {
  return layout?.version ?? 1;
}

export function brokerIdsOf({ shape, layout }: AnnouncedCluster): readonly number[] {
  return layout?.brokerIds ?? Array.from({ length: shape.clusterSize }, (_, nodeId) => nodeId);
}

export function isClusterLayout(value: unknown): value is ClusterLayout {
  if (!isObject(value)) return false;
  const { version, brokerIds, routing } = value;
  return Number.isSafeInteger(version) && Array.isArray(brokerIds) && isObject(routing);
}
