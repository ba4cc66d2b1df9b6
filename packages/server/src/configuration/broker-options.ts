/** Builds the broker's options from the server's configuration. */
import type { CommonPartitionSettings, DiskWatermarks, FlowControlSettings } from '@grevy/broker';
import {
  configuredDefaultBackoff,
  configuredJobPolicies,
  sectionsOf,
  SETTINGS,
  type Configuration,
  type Sections,
} from '@grevy/configuration';
import { diskWatermarks } from './disk-options.js';
import { configuredGlobalListeners } from './global-listeners.js';

/**
 * The broker's options that come from the configuration. The fields are declared again instead of being picked from
 * `BrokerOptions`, which would pull all of the broker's types into the public API.
 */
export interface ConfiguredBroker {
  readonly partitions?: CommonPartitionSettings;
  readonly maxThreads?: number | undefined;
  readonly diskWatermarks?: DiskWatermarks | undefined;
  readonly isClockAdjustable?: boolean;
}

export function brokerOptions(configuration: Configuration): ConfiguredBroker {
  const { broker, partitions, flowControl, exporters } = sectionsOf(configuration);
  const refusesLoops = configuration.value(
    SETTINGS['zeebe.broker.experimental.features.enableStraightThroughProcessingLoopDetector'],
  );
  const algorithm = configuration.value(SETTINGS['zeebe.broker.backpressure.algorithm']);
  const isLimited = configuration.value(SETTINGS['zeebe.broker.backpressure.enabled']);
  const { listeners } = configuredGlobalListeners(configuration);
  const zone = configuration.value(SETTINGS['grevy.engine.timeZone']);
  const jobPolicies = configuredJobPolicies(configuration);
  const defaultJobBackoff = configuredDefaultBackoff(configuration);
  return {
    ...broker,
    diskWatermarks: diskWatermarks(configuration),
    partitions: {
      ...partitions,
      exporting: { ...partitions.exporting, maxLagOfMissing: exporters.lag.maxRecords },
      engine: {
        ...partitions.engine,
        allowsStraightThroughLoops: !refusesLoops,
        ...(zone !== undefined && { zone }),
        ...(listeners.length > 0 && { globalListeners: listeners }),
        ...(jobPolicies.length > 0 && { jobPolicies }),
        ...(defaultJobBackoff && { defaultJobBackoff }),
      },
      processing: {
        ...partitions.processing,
        flowControl: isLimited ? chosenLimit(algorithm, flowControl) : 'none',
      },
    },
  };
}

function chosenLimit(
  algorithm: FlowControlSettings['algorithm'],
  { windowed, ...limits }: Sections['flowControl'],
): FlowControlSettings {
  switch (algorithm) {
    case 'aimd':
      return { algorithm, windowed, ...limits.aimd };
    case 'fixed':
      return { algorithm, windowed, ...limits.fixed };
    case 'vegas':
      return { algorithm, windowed, ...limits.vegas };
    case 'gradient':
      return { algorithm, windowed, ...limits.gradient };
    case 'gradient2':
      return { algorithm, windowed, ...limits.gradient2 };
  }
}
