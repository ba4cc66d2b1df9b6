/** The state of the cluster for those who cannot reach the management port, such as a browser. */
import { backupList, clusterStatus } from '@grevy/api';
import { messageOf } from '@grevy/protocol/message-of';
import { readClusterStatus } from '../../cluster-status.js';
import { operation } from '../../operation.js';
import { unavailable } from '../../problem.js';
import { ok } from '../../response.js';

export const CLUSTER_STATUS_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/grevy/cluster',
    summary: 'Brokers, and partitions with their leaders, the lag of their replicas, and their exporters',
    writes: false,
    permission: 'SYSTEM.READ',
    response: ok(clusterStatus),
    handle: async (_request, { services }) => {
      const cluster = await readClusterStatus(services.gateway.bus, services.server);
      return { ...cluster, problems: cluster.problems.map(({ message }) => message) };
    },
  }),
  operation({
    method: 'GET',
    path: '/grevy/backups',
    summary: 'The backups in the store, the newest first',
    writes: false,
    permission: 'SYSTEM.READ',
    response: ok(backupList),
    handle: async (_request, { services }) => {
      const items = await services.server.backups().catch((error: unknown) => {
        const reason = messageOf(error);
        throw unavailable(`The backups cannot be listed. ${reason}`);
      });
      return { hasStore: items !== undefined, items: items ?? [] };
    },
  }),
];
