/** Runs the production coordinator of scaling changes on a simulated broker. */
import { partitionScaling } from '@grevy/scaling';
import { Coordinator, COORDINATING_PARTITION_ID } from '@grevy/scaling/changes';
import type { SimulatedBrokers, StartedBroker } from '../simulated-brokers.js';
import type { SimulatedPlacement } from './simulated-placement.js';

export function simulatedCoordinator(
  { nodeId, broker, cluster, store, process }: StartedBroker,
  brokers: SimulatedBrokers,
  placement: SimulatedPlacement,
): Coordinator {
  const quiet = () => undefined;
  return new Coordinator({
    store,
    actions: {
      ...placement.connect(process),
      observe: () => cluster.observe?.() ?? [],
      partitions: partitionScaling({ bus: broker.bus }),
      rebalance: () => broker.rebalance(),
    },
    isSingleBroker: false,
    isLeader: () => brokers.leads(nodeId, COORDINATING_PARTITION_ID),
    findConflict: () => Promise.resolve(undefined),
    runtime: process,
    logger: { info: quiet, warn: quiet },
  });
}
