/** Checks that a response contains no data of another tenant, and only items that the caller may read. */
import { type Exchange, Violation } from '../../oracle.js';
import type { Entities } from './entities.js';
import { type JsonObject, keysIn, objectsIn, rejectedAttemptsIn, textOf } from './exchange.js';
import { type ItemRule, mayRead } from './readable-items.js';
import { RULES_OF_REQUESTERS } from './requesters.js';
import type { Rights } from './rights.js';

/**
 * Matches the operations whose responses may mention tenants that the caller does not belong to. With authorizations enabled,
 * reading a tenant or its members needs a permission, but no membership in that tenant.
 */
const ABOUT_IDENTITIES = / \/(tenants|authentication|grevy\/identity)/;
/**
 * Matches the searches for a task's variables and audit entries. Their items need no check, because anyone who may read the task
 * may read them.
 */
const THROUGH_TASK = /\{userTaskKey\}\/.*search$/;

/** The access rule for each instance that a migration's dry run lists. The caller must be permitted to migrate that instance. */
const isSelectable: ItemRule = (item, rights, entities) => {
  if (item['fingerprint'] === undefined) return mayRead(item, rights, entities) !== false;
  const instance = entities.get(textOf(item['processInstanceKey']));
  return instance !== undefined && rights.onProcess('UPDATE_PROCESS_INSTANCE', instance.resourceId);
};

const OWN_RULES: Readonly<Record<string, ItemRule>> = {
  ...RULES_OF_REQUESTERS,
  'POST /grevy/process-instances/migration-dry-run': isSelectable,
};

export function checkTenantsShown({ request, response }: Exchange, rights: Rights, entities: Entities): void {
  const named = JSON.stringify(request);
  const objects = objectsIn(response.body);
  // The error of a batch operation's item may quote a key from the request that created the operation. Such a key discloses
  // nothing, so it is allowed.
  const errorsOfItems = objects
    .filter((each) => 'itemKey' in each)
    .map(({ errorMessage = null }) => errorMessage);
  // An audit group of failed attempts may list process instance keys that were requested but not found. Those keys only repeat a
  // request, so they are not a disclosure.
  const unknownInstances = objects
    .filter((each) => 'auditLogKey' in each && each['processDefinitionId'] === null)
    .map(({ processInstanceKeys = null }) => processInstanceKeys);
  const repeated = [
    ...rejectedAttemptsIn(response).flatMap(keysOfAttempt),
    ...keysIn([...errorsOfItems, ...unknownInstances]),
  ];
  const foreignKey = keysIn(response.body).find((key) => {
    const entity = entities.get(key);
    return (
      entity !== undefined &&
      !rights.hasTenant(entity.tenantId) &&
      !named.includes(key) &&
      !repeated.includes(key)
    );
  });
  const foreignTenant = ABOUT_IDENTITIES.test(request.operation)
    ? undefined
    : objects.map(({ tenantId }) => textOf(tenantId)).find((id) => id !== '' && !rights.hasTenant(id));
  const foreign = foreignKey ?? foreignTenant;
  if (foreign !== undefined) {
    const detail = `${rights.username} is shown ${foreign} in ${JSON.stringify(response.body)}`;
    throw new Violation(`access: ${request.operation} shows another tenant`, detail);
  }
}

/**
 * Checks that the caller is permitted to read every item in the response to a read request. Requests that change data are not
 * checked here, because another check covers their effects.
 */
export function checkItemsShown({ request, response }: Exchange, rights: Rights, entities: Entities): void {
  if (THROUGH_TASK.test(request.operation) || request.operation === 'GET /openapi.json') return;
  const ownRule = OWN_RULES[request.operation];
  const hidden = objectsIn(response.body).find((item) =>
    ownRule === undefined
      ? mayRead(item, rights, entities) === false && !isHistoryOfReadableInstance(item, rights, entities)
      : !ownRule(item, rights, entities),
  );
  if (hidden !== undefined) {
    const detail = `${rights.username} is shown ${JSON.stringify(hidden)}`;
    throw new Violation(`access: ${request.operation} shows an item without the permission`, detail);
  }
}

/**
 * Whether the item belongs to the former process of a migrated instance that the caller may read. The instance's history includes
 * such items.
 */
function isHistoryOfReadableInstance(item: JsonObject, rights: Rights, entities: Entities): boolean {
  const part = entities.get(textOf(item['jobKey'] ?? item['elementInstanceKey']));
  return part?.hasMoved === true && rights.onProcess('READ_PROCESS_INSTANCE', part.resourceId);
}

function keysOfAttempt(attempt: JsonObject): readonly string[] {
  return keysIn(
    ['entityKey', 'entityDescription', 'key', 'rejectionReason'].map((field) => attempt[field] ?? null),
  );
}
