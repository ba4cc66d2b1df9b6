/** Adds the outcome of each completed instance to a page of process instances. */
import type { Items, ListedInstance } from '@grevy/api';
import type { Call } from '../call.js';

export async function withOutcomes<List extends Items<ListedInstance>>(
  list: List,
  call: Call,
): Promise<List> {
  const processInstanceKeys = list.items
    .filter(({ state }) => state === 'COMPLETED')
    .map(({ processInstanceKey }) => processInstanceKey);
  if (processInstanceKeys.length === 0) return list;
  const readModel = await call.readModel();
  // The list is still useful without the outcomes, so a failure of this query does not fail the search.
  const found = await readModel
    .ask('instance-outcomes', { processInstanceKeys }, call.access)
    .catch(() => []);
  const outcomes = new Map(found.map(({ processInstanceKey, outcome }) => [processInstanceKey, outcome]));
  const items = list.items.map((item) => {
    const outcome = outcomes.get(item.processInstanceKey) ?? null;
    return outcome === null ? item : { ...item, outcome };
  });
  return { ...list, items };
}
