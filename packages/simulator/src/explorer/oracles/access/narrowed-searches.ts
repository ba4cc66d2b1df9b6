/** Checks that a caller's search returns the administrator's result, minus the items that the caller may not read. */
import { Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Json, type Product, type RestRequest } from '../../product.js';
import type { Entities } from './entities.js';
import { type JsonObject, listOf, objectOf, textOf } from './exchange.js';
import { mayRead } from './readable-items.js';
import type { Rights } from './rights.js';

/**
 * The resource type and ID field for each identity search, because the type of such items cannot be recognized from their fields.
 */
const IDENTITY_SEARCHES: Readonly<Record<string, readonly [string, string]>> = {
  'POST /users/search': ['USER', 'username'],
  'POST /groups/search': ['GROUP', 'groupId'],
  'POST /roles/search': ['ROLE', 'roleId'],
  'POST /tenants/search': ['TENANT', 'tenantId'],
  'POST /mapping-rules/search': ['MAPPING_RULE', 'mappingRuleId'],
};

export const NARROWED_SEARCHES: readonly string[] = [
  ...[
    'process-definitions',
    'process-instances',
    'element-instances',
    'element-instances/wait-states',
    'variables',
    'incidents',
    'jobs',
    'user-tasks',
    'message-subscriptions',
    'correlated-message-subscriptions',
    'decision-definitions',
    'decision-requirements',
    'decision-instances',
    'batch-operations',
    'batch-operation-items',
    'audit-logs',
    'cluster-variables',
    'global-task-listeners',
    'resources',
    'authorizations',
  ].map((plural) => `POST /${plural}/search`),
  'POST /process-definitions/statistics/process-instances',
  'POST /process-definitions/statistics/message-subscriptions',
  ...Object.keys(IDENTITY_SEARCHES),
];

/** The largest page, which holds everything that a scenario has. */
const WHOLE_RESULT = { limit: 10_000 };

/**
 * Runs a search as the caller and as the administrator, and compares the results. Both use the caller's filter, because a filter
 * that matches differently for the caller could reveal data that the caller may not read.
 */
export async function checkNarrowed(
  product: Product,
  search: RestRequest,
  rights: Rights,
  entities: Entities,
): Promise<void> {
  const request = {
    ...search,
    body: { ...(objectOf(search.body) as Record<string, Json>), page: WHOLE_RESULT },
  };
  const own = await product.call(rights.username, request);
  const whole = await product.call(ADMINISTRATOR, request);
  if (!own.isSuccess || !whole.isSuccess) return;
  const isReadable = (item: JsonObject): boolean => {
    const identity = IDENTITY_SEARCHES[search.operation];
    if (identity === undefined) return mayRead(item, rights, entities) === true;
    return rights.has(identity[0], 'READ', textOf(item[identity[1]]));
  };
  const { items, page } = objectOf(own.body);
  const expected = listOf(objectOf(whole.body)['items'])
    .filter((item) => isReadable(objectOf(item)))
    .map(serialize);
  const actual = listOf(items).map(serialize);
  const fail = (problem: string, detail: string): never => {
    throw new Violation(`access: ${search.operation} ${problem}`, `for ${rights.username}, ${detail}`);
  };
  const extra = actual.find((item) => !expected.includes(item));
  if (extra !== undefined) fail('shows an item without the permission', extra);
  const missing = expected.find((item) => !actual.includes(item));
  if (missing !== undefined) fail('leaves out an item that the caller may read', missing);
  const { totalItems } = objectOf(page);
  if (totalItems !== expected.length)
    fail('counts other items than it shows', `${JSON.stringify(totalItems)} instead of ${expected.length}`);
}

function serialize(item: Json): string {
  return JSON.stringify(item);
}
