/**
 * `/actuator/rebalance`: asks all leaders that are not the preferred replica to step down. On a single broker, it has no effect.
 */
import { NOT_FOUND, NOT_STARTED, type Endpoint } from '../endpoint.js';
import type { ManagedBroker } from '../managed-broker.js';

export function rebalance(broker: () => ManagedBroker | undefined): Endpoint {
  return {
    id: 'rebalance',
    path: '/actuator/rebalance',
    methods: ['POST'],
    answer({ below }) {
      if (below.length > 0) return NOT_FOUND;
      const running = broker();
      if (running === undefined) return NOT_STARTED;
      running.rebalance();
      return { status: 200 };
    },
  };
}
