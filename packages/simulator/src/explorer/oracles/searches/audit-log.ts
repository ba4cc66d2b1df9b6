/** The filters, orders and pages of the audit log. The oracle takes the entries themselves from a search without a filter. */
import { meets } from './comparison.js';
import type { SearchRules } from './entity.js';
import { type Check, expectFields, type Inspection, pick, read, readItems } from './inspection.js';
import { type Item, itemIn } from './item.js';
import { checkSearch, LARGEST_PAGE, pathOf } from './search-check.js';

const RULES: SearchRules = {
  id: ['auditLogKey'],
  // The contract requires this field, so an entry without an entity has an empty string.
  conditions: {
    entityKey: ({ entityKey = null }, operand) => meets(entityKey === '' ? null : entityKey, operand),
  },
};

export const auditLog: Check = async (operation, inspection) =>
  checkSearch({ operation, items: await entriesOf(inspection), rules: RULES }, inspection);

export const auditEntry: Check = async (operation, inspection) => {
  const entry = pick(await entriesOf(inspection, 10), inspection);
  if (entry === undefined) return;
  const query = { operation, path: pathOf(operation, entry) };
  expectFields(query, itemIn(await read(query, inspection)), entry);
};

function entriesOf(inspection: Inspection, limit = LARGEST_PAGE): Promise<readonly Item[]> {
  return readItems({ operation: 'POST /audit-logs/search', body: { page: { limit } } }, inspection);
}
