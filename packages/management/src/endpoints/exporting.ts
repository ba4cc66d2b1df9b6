/** `/actuator/exporting`: pauses and resumes the exporting of all partitions, on all brokers (spec 15 §11). */
import type { ManagedBroker } from '../managed-broker.js';
import type { ManagedCluster } from '../managed-cluster.js';
import { NO_CONTENT, NOT_FOUND, NOT_STARTED, type Endpoint } from '../endpoint.js';

export function exporting(
  broker: () => ManagedBroker | undefined,
  cluster: () => ManagedCluster | undefined,
): Endpoint {
  return {
    id: 'exporting',
    path: '/actuator/exporting',
    methods: ['POST'],
    async answer({ below, query }) {
      const running = broker();
      if (running === undefined) return NOT_STARTED;
      const all = cluster() ?? running;
      switch (below.join('/')) {
        case 'pause':
          await all.operateAll({
            kind: query.get('soft') === 'true' ? 'soft-pause-exporting' : 'pause-exporting',
          });
          return NO_CONTENT;
        case 'resume':
          await all.operateAll({ kind: 'resume-exporting' });
          return NO_CONTENT;
        default:
          return NOT_FOUND;
      }
    },
  };
}
