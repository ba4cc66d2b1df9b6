/** How many message subscriptions are open in each process definition, and in how many of its instances. */
import type { Access } from '@grevy/protocol';
import { MESSAGE_SUBSCRIPTION_FIELDS } from '../entities/message-subscriptions/fields.js';
import type { ProcessRow } from '../entities/process-definitions/row.js';
import { maskedFilter } from '../masking/masked-searches.js';
import { added, combined, compareTexts } from '../merging/combined-rows.js';
import type { Filter } from '../query.js';
import { matchingCondition } from '../search/matching.js';
import { READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { keyTextOf } from './result-rows.js';

export interface SubscriptionStatisticsQuery {
  readonly filter: Filter;
}

/** This is a type alias, because the compiler does not accept an interface as a JSON row. */
export type SubscriptionStatistics = {
  readonly processDefinitionKey: string;
  readonly processDefinitionId: string;
  readonly tenantId: string;
  readonly processInstancesWithActiveSubscriptions: number;
  readonly activeSubscriptions: number;
};

export const SUBSCRIPTION_STATISTICS: QueryDefinition<
  SubscriptionStatisticsQuery,
  readonly SubscriptionStatistics[]
> = {
  permission: READ_INSTANCES,
  run: subscriptionStatistics,
  merge: async (query, shards) => {
    const join = added<SubscriptionStatistics>(
      'processInstancesWithActiveSubscriptions',
      'activeSubscriptions',
    );
    const all = combined(await shards.askAll(query), (row) => row.processDefinitionKey, join);
    return [...all].sort((one, other) => compareTexts(one.processDefinitionKey, other.processDefinitionKey));
  },
  mask: hasNoValues,
  maskQuery: async ({ filter }, masking) => ({
    filter: await maskedFilter('message-subscriptions', filter, masking),
  }),
};

function subscriptionStatistics(
  database: Database,
  { filter }: SubscriptionStatisticsQuery,
  access: Access,
): readonly SubscriptionStatistics[] {
  const { sql, parameters } = matchingCondition(database, MESSAGE_SUBSCRIPTION_FIELDS, filter, access);
  return database
    .prepare<
      { definition: number; subscriptions: number; instances: number } & Pick<
        ProcessRow,
        'processId' | 'tenantId'
      >
    >(
      `SELECT counted.*, processId, tenantId FROM (
         SELECT definition, count(*) AS subscriptions, count(DISTINCT instance) AS instances
         FROM messageSubscriptions WHERE isOpen = 1 AND ${sql} GROUP BY definition) counted
       JOIN definitions d ON d.key = definition JOIN processes p ON p.id = d.process ORDER BY definition`,
    )
    .all(...parameters)
    .map((row) => ({
      processDefinitionKey: keyTextOf(row.definition),
      processDefinitionId: row.processId,
      tenantId: row.tenantId,
      processInstancesWithActiveSubscriptions: row.instances,
      activeSubscriptions: row.subscriptions,
    }));
}
