/** Judges what a response shows: nothing of another tenant, and only items that the caller may read. */
import { type Exchange, Violation } from '../../oracle.js';
import type { Entities } from './entities.js';
import { type JsonObject, keysIn, objectsIn, rejectedAttemptsIn, textOf } from './exchange.js';
import { type ItemRule, mayRead } from './readable-items.js';
import { RULES_OF_REQUESTERS } from './requesters.js';
import type { Rights } from './rights.js';

/** With authorizations, reading a tenant or its members needs a permission and no membership. */
const ABOUT_IDENTITIES = / \/(tenants|authentication|grevy\/identity)/;
/** Whoever may read a task reads its variables and its entries in the audit log; the rule of the operation has judged that. */
const THROUGH_TASK = /\{userTaskKey\}\/.*search$/;

/** A dry run names the instances that the caller may migrate, as a batch operation selects them. */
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
  // The error of a batch operation's item repeats the target that the request has named.
  const errorsOfItems = objects
    .filter((each) => 'itemKey' in each)
    .map(({ errorMessage = null }) => errorMessage);
  // A group of failed attempts without a process repeats keys under which no instance was found.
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

/** For reads. The response to a change describes that change, which the effects have judged. */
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

/** The history of a migrated instance includes what it did in its former process. */
function isHistoryOfReadableInstance(item: JsonObject, rights: Rights, entities: Entities): boolean {
  const part = entities.get(textOf(item['jobKey'] ?? item['elementInstanceKey']));
  return part?.hasMoved === true && rights.onProcess('READ_PROCESS_INSTANCE', part.resourceId);
}

function keysOfAttempt(attempt: JsonObject): readonly string[] {
  return keysIn(
    ['entityKey', 'entityDescription', 'key', 'rejectionReason'].map((field) => attempt[field] ?? null),
  );
}
