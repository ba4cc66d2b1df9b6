/** Logs whether a broker is a member of its cluster, and which of its settings no longer apply. */
import type { BrokerLogger } from '@grevy/broker';
import {
  brokerOf,
  currentDimensions,
  formatDimensions,
  hasSameDimensions,
  type BrokerConfiguration,
  type ConfigurationSource,
} from '@grevy/scaling';
import type { ClusterSettings } from '../cluster-settings.js';

const CHANGES: Readonly<Record<BrokerConfiguration['state'], string>> = {
  JOINING: 'is joining the cluster',
  ACTIVE: 'is a member of the cluster',
  LEAVING: 'is leaving the cluster',
};

/** Logs anything unusual about this broker's membership at the start, and every later change of its state. */
export function logMembership(
  configuration: ConfigurationSource,
  settings: ClusterSettings,
  logger: Pick<BrokerLogger, 'info' | 'warn'>,
): void {
  const { nodeId } = settings;
  const dimensions = currentDimensions(configuration.current);
  if (!hasSameDimensions(dimensions, settings)) {
    logger.warn(
      {},
      `This broker is configured with ${formatDimensions(settings)}, but the cluster has ${formatDimensions(dimensions)}. ` +
        'Those settings apply only to the first start of a cluster.',
    );
  }
  let state = brokerOf(configuration.current, nodeId)?.state;
  if (state === undefined) {
    logger.warn(
      {},
      `Broker ${nodeId} is not a member of the cluster and has no partitions. It serves as a gateway and waits until it is ` +
        "added with 'grevy cluster scale' or /actuator/cluster.",
    );
  }
  configuration.onChange(() => {
    const next = brokerOf(configuration.current, nodeId)?.state;
    if (next === state) return;
    state = next;
    const change =
      next === undefined
        ? 'has been removed from the cluster. It serves as a gateway until it is stopped or added again'
        : CHANGES[next];
    logger.info({}, `Broker ${nodeId} ${change}.`);
  });
}
