/** Cluster variables. Partition 1 has every change of them. */
import type { Json } from '../../../product.js';
import { meets, operatorsOf } from '../comparison.js';
import type { Entity } from '../entity.js';
import { groupsOf, itemIn, lastOf, textOrNull } from '../item.js';
import { valueFields } from './variables.js';

export const CLUSTER_VARIABLES: Entity = {
  id: ['name', 'tenantId'],
  conditions: {
    metadata: ({ metadata }, operand) =>
      Object.entries(itemIn(operand)).every(([name, condition]) =>
        entryMeets(itemIn(metadata)[name] ?? null, condition),
      ),
  },
  itemsOf: (history) => {
    const events = history.eventsOf('CLUSTER_VARIABLE').filter(({ partitionId }) => partitionId === 1);
    return groupsOf(events, ({ value }) => [value.name, value.tenantId])
      .map(lastOf)
      .filter(({ intent }) => intent !== 'DELETED')
      .map(({ value: { name, value, scope, tenantId, kind, metadata } }) => ({
        ...valueFields(value),
        name,
        scope,
        tenantId: textOrNull(tenantId),
        kind,
        metadata: JSON.parse(metadata) as Json,
      }));
  },
};

/** A pattern matches only texts, and a number is neither equal to a text nor greater or less than one. */
function entryMeets(value: Json, condition: Json): boolean {
  return operatorsOf(condition).every(([operator, operand]) => {
    if (!/^\$(like|[gl]te?)$/.test(operator)) return meets(value, { [operator]: operand }, Object.is);
    return typeof value === typeof operand && meets(value, { [operator]: operand });
  });
}
