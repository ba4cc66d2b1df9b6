/** Cluster variables. Partition 1 has every change of them. */
import type { Entity } from '../entity.js';
import { groupsOf, lastOf, textOrNull } from '../item.js';
import { valueFields } from './variables.js';

export const CLUSTER_VARIABLES: Entity = {
  id: ['name', 'tenantId'],
  itemsOf: (history) => {
    const events = history.eventsOf('CLUSTER_VARIABLE').filter(({ partitionId }) => partitionId === 1);
    return groupsOf(events, ({ value }) => [value.name, value.tenantId])
      .map(lastOf)
      .filter(({ intent }) => intent !== 'DELETED')
      .map(({ value: { name, value, scope, tenantId } }) => ({
        ...valueFields(value),
        name,
        scope,
        tenantId: textOrNull(tenantId),
        kind: 'JSON',
        metadata: {},
      }));
  },
};
