/** Checks the filtering, sorting and paging of the audit log. The expected entries come from an unfiltered search. */
import { keyToText } from '@grevy/protocol';
import { meets } from './comparison.js';
import type { SearchRules } from './entity.js';
import { type Check, expectFields, type Inspection, pick, read, readItems, violation } from './inspection.js';
import { type Item, itemIn } from './item.js';
import { checkSearch, LARGEST_PAGE, pathOf } from './search-check.js';

const RULES: SearchRules = {
  id: ['auditLogKey'],
  // An entry without an entity has an empty `entityKey`, because the API requires the field. Filters treat that as null.
  conditions: {
    entityKey: ({ entityKey = null }, operand) => meets(entityKey === '' ? null : entityKey, operand),
  },
};

export const auditLog: Check = async (operation, inspection) => {
  await checkSearch({ operation, items: await entriesOf(inspection), rules: RULES }, inspection);
  await checkDeletedInstance(operation, inspection);
};

/**
 * Checks that after an instance was deleted, the audit entry of its creation can still be found by instance, process and tenant.
 */
async function checkDeletedInstance(operation: string, inspection: Inspection): Promise<void> {
  const { history } = inspection;
  const creations = history.eventsOf('PROCESS_INSTANCE_CREATION');
  const deleted = creations.findLast(({ value }) => history.isDeleted(value.processInstanceKey));
  if (deleted === undefined) return;
  const { processInstanceKey, bpmnProcessId: processDefinitionId, tenantId } = deleted.value;
  const place = { processInstanceKey: keyToText(processInstanceKey), processDefinitionId, tenantId };
  const query = {
    operation,
    body: { filter: { ...place, entityType: 'PROCESS_INSTANCE', operationType: 'CREATE' } },
  };
  const entries = await readItems(query, inspection);
  if (entries.length !== 1) throw violation(query, 'lacks the creation of a deleted instance', entries);
}

export const auditEntry: Check = async (operation, inspection) => {
  const entry = pick(await entriesOf(inspection, 10), inspection);
  if (entry === undefined) return;
  const query = { operation, path: pathOf(operation, entry) };
  expectFields(query, itemIn(await read(query, inspection)), entry);
};

function entriesOf(inspection: Inspection, limit = LARGEST_PAGE): Promise<readonly Item[]> {
  return readItems({ operation: 'POST /audit-logs/search', body: { page: { limit } } }, inspection);
}
