/** The filters, orders and pages of the audit log. The oracle takes the entries themselves from a search without a filter. */
import { type Check, expectFields, type Inspection, pick, read, readItems } from './inspection.js';
import { type Item, itemIn } from './item.js';
import { checkSearch, LARGEST_PAGE, pathOf } from './search-check.js';

export const auditLog: Check = async (operation, inspection) =>
  checkSearch({ operation, items: await entriesOf(inspection), rules: { id: ['auditLogKey'] } }, inspection);

export const auditEntry: Check = async (operation, inspection) => {
  const entry = pick(await entriesOf(inspection, 10), inspection);
  if (entry === undefined) return;
  const query = { operation, path: pathOf(operation, entry) };
  expectFields(query, itemIn(await read(query, inspection)), entry);
};

function entriesOf(inspection: Inspection, limit = LARGEST_PAGE): Promise<readonly Item[]> {
  return readItems({ operation: 'POST /audit-logs/search', body: { page: { limit } } }, inspection);
}
