/** The expected cluster variables, derived from the events of partition 1, which has all of their changes. */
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

/**
 * Whether a metadata entry meets a condition. `$like` matches only strings, and a number never compares as equal to, less or
 * greater than a string.
 */
function entryMeets(value: Json, condition: Json): boolean {
  return operatorsOf(condition).every(([operator, operand]) => {
    if (!/^\$(like|[gl]te?)$/.test(operator)) return meets(value, { [operator]: operand }, Object.is);
    return typeof value === typeof operand && meets(value, { [operator]: operand });
  });
}
