/** Reports the state of the cluster to clients that cannot reach the management port, such as a browser. */
import { backupList, clusterStatus } from '@grevy/api';
import { messageOf } from '@grevy/protocol/message-of';
import { readClusterStatus } from '../../cluster-status.js';
import { operation } from '../../operation.js';
import { Problem, unavailable } from '../../problem.js';
import { NO_CONTENT, ok } from '../../response.js';

export const CLUSTER_STATUS_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/grevy/cluster',
    summary: 'Brokers, and partitions with their leaders, the lag of their replicas, and their exporters',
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
  operation({
    method: 'POST',
    path: '/grevy/copy/release',
    summary: 'Let a restored copy act as production from the next start of its brokers on',
    writes: true,
    permission: 'SYSTEM.UPDATE',
    response: NO_CONTENT,
    handle: async (_request, call) => {
      const { gateway, server, logger } = call.services;
      const topology = gateway.bus.topology();
      if (topology === undefined) throw unavailable('No broker is reachable.');
      if (topology.isCopy !== true || server.releaseCopy === undefined)
        throw new Problem(
          409,
          'INVALID_STATE',
          'This server is not a restored copy, so there is nothing to release.',
        );
      await server.releaseCopy().catch((error: unknown) => {
        throw unavailable(`The release may not be stored, so repeat it. ${messageOf(error)}`);
      });
      await gateway.audit.changed(
        { entityType: 'RESOURCE', kind: 'Restored copy', operationType: 'RESUME' },
        call,
      );
      logger.warn({}, 'The restored copy is released. Each broker acts as production from its next start on');
    },
  }),
];
