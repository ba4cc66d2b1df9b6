/** The start timers of a definition are those in the engine's state, whichever instance they have started last. */
import { keyToText, NO_KEY } from '@grevy/protocol';
import { entriesOf } from './engine-state.js';
import { PROCESS_DEFINITIONS } from './entities/process-definitions.js';
import { itemsOf } from './entity.js';
import { type Check, expectItems, pick, readItems } from './inspection.js';
import { dateOf } from './item.js';
import { pathOf } from './search-check.js';

export const startTimers: Check = async (operation, inspection) => {
  const { product, history } = inspection;
  const timers = product.partitionIds
    .flatMap((partitionId) => entriesOf(product.stateOf(partitionId).timers.table))
    .filter(([, { value }]) => value.elementInstanceKey === NO_KEY)
    .map(([key, { value }]) => ({
      processDefinitionKey: keyToText(value.processDefinitionKey),
      timerKey: keyToText(key),
      elementId: value.targetElementId,
      dueDate: dateOf(value.dueDate),
      repetitions: value.repetitions,
    }));
  // Few definitions have start timers, so those are preferred.
  const sample = pick(timers, inspection) ?? pick(itemsOf(PROCESS_DEFINITIONS, history), inspection);
  if (sample === undefined) return;
  const query = { operation, path: pathOf(operation, sample) };
  const expected = timers.filter(
    ({ processDefinitionKey }) => processDefinitionKey === sample['processDefinitionKey'],
  );
  expectItems(query, await readItems(query, inspection), expected, ['timerKey']);
};
