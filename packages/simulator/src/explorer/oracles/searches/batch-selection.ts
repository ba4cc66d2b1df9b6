/** Checks which items a batch operation selects for its filter (docs/reference/rest.md, "Batch operations"). */
import type { AnyRecord } from '@grevy/protocol';
import type { Exchange } from '../../oracle.js';
import { ADMINISTRATOR, type Product } from '../../product.js';
import { everyItemOf } from './entities/batch-operations.js';
import { DECISION_INSTANCES } from './entities/decisions.js';
import { activeIncidents } from './entities/incidents.js';
import { JOBS } from './entities/jobs.js';
import { PROCESS_INSTANCES, RUNNING } from './entities/process-instances.js';
import { itemsOf } from './entity.js';
import { EXCUSED_FILTERS } from './filter-drawing.js';
import { matching } from './filter.js';
import { History } from './history.js';
import { type Check, expectFields, expectItems, read } from './inspection.js';
import { type Item, itemIn, listIn, textIn } from './item.js';
import { drawFilter } from './search-check.js';

/** For each type of batch operation, a filter for the items that it can change. */
const CHANGEABLE: Readonly<Record<string, Item>> = {
  CANCEL_PROCESS_INSTANCE: { ...RUNNING, parentProcessInstanceKey: { $exists: false } },
  SUSPEND_PROCESS_INSTANCE: { state: 'ACTIVE' },
  RESUME_PROCESS_INSTANCE: { state: 'SUSPENDED' },
  MIGRATE_PROCESS_INSTANCE: RUNNING,
  MODIFY_PROCESS_INSTANCE: { state: 'ACTIVE' },
  RESOLVE_INCIDENT: { state: 'ACTIVE' },
  DELETE_PROCESS_INSTANCE: { state: { $in: ['COMPLETED', 'TERMINATED'] } },
  DELETE_DECISION_INSTANCE: {},
  UPDATE_JOB: { endTime: { $exists: false } },
};

function selectedKeys(type: string, filter: Item, history: History): readonly string[] {
  const changeable = CHANGEABLE[type];
  if (changeable === undefined)
    throw new Error(`The oracle of searches does not know the batch type ${type}.`);
  const entity =
    { DELETE_DECISION_INSTANCE: DECISION_INSTANCES, UPDATE_JOB: JOBS }[type] ?? PROCESS_INSTANCES;
  const keys = matching(matching(itemsOf(entity, history), filter, entity), changeable, entity).map((item) =>
    textIn(item[entity.id[0] ?? '']),
  );
  if (type !== 'RESOLVE_INCIDENT') return keys;
  return activeIncidents(history)
    .filter(({ ancestorKeys }) => keys.some((key) => listIn(ancestorKeys).includes(key)))
    .map(({ incidentKey }) => textIn(incidentKey));
}

/** Compares the items of a batch operation that the request has started with those that its filter matched before. */
export function checkSelection({ caller, request, response, records }: Exchange, product: Product): void {
  const { batchOperationKey, batchOperationType } = itemIn(response.body);
  if (request.api !== 'rest' || request.operation.startsWith('GET') || batchOperationType === undefined)
    return;
  const filter = { ...itemIn(itemIn(request.body)['filter']), ...request.path };
  if (Object.keys(EXCUSED_FILTERS).some((field) => JSON.stringify(filter).includes(`"${field}"`))) return;
  const written = new Set<AnyRecord>(records);
  const before = new History(product.records.filter((record) => !written.has(record)));
  const expected = selectedKeys(textIn(batchOperationType), filter, before);
  const actual = everyItemOf(new History(product.records))
    .filter((item) => item['batchOperationKey'] === batchOperationKey)
    .map(({ itemKey }) => textIn(itemKey));
  // Other callers select only the items that they may change, which the access oracle checks.
  const seesAll = caller === ADMINISTRATOR || !product.installation.hasAuthorizations;
  const required = seesAll ? expected : expected.filter((key) => actual.includes(key));
  const asItems = (keys: readonly string[]) => keys.map((itemKey) => ({ itemKey }));
  expectItems(request, asItems(actual), asItems(required), ['itemKey']);
}

/** Returns a check of the operation that counts the items which a batch operation of this type would select. */
export function countOf(type: string): Check {
  return async (operation, inspection) => {
    const { history, random } = inspection;
    const filter = random() < 0.2 ? {} : drawFilter(operation, itemsOf(PROCESS_INSTANCES, history), random);
    const query = { operation, body: { filter } };
    const count = selectedKeys(type, filter, history).length;
    expectFields(query, itemIn(await read(query, inspection)), { count });
  };
}
