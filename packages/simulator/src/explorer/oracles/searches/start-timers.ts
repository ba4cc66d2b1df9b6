/**
 * Checks the listed start timers against the engine's state. A timer is expected to be paused if the last SCHEDULE event of its
 * process says so.
 */
import { keyToText, NO_KEY } from '@grevy/protocol';
import { entriesOf } from './engine-state.js';
import { PROCESS_DEFINITIONS } from './entities/process-definitions.js';
import { itemsOf } from './entity.js';
import { type Check, expectCounts, type Inspection, pick, read, readItems } from './inspection.js';
import { dateOf, itemIn, itemsIn } from './item.js';
import { pathOf } from './search-check.js';

export const startTimers: Check = async (operation, inspection) => {
  const timers = startTimersOf(inspection);
  // Definitions with start timers are preferred, because there are few of them.
  const sample =
    pick(timers, inspection) ?? pick(itemsOf(PROCESS_DEFINITIONS, inspection.history), inspection);
  if (sample === undefined) return;
  const query = { operation, path: pathOf(operation, sample) };
  const expected = timers.filter(
    ({ processDefinitionKey }) => processDefinitionKey === sample['processDefinitionKey'],
  );
  const fields = ['elementId', 'dueDate', 'repetitions', 'paused'];
  expectCounts(query, await readItems(query, inspection), expected, ['timerKey'], fields);
};

export const schedules: Check = async (operation, inspection) => {
  const fields = ['tenantId', 'processDefinitionId', 'processDefinitionKey', 'elementId', 'paused'];
  const actual = await readItems({ operation }, inspection);
  expectCounts({ operation }, actual, startTimersOf(inspection), ['timerKey'], fields);
};

export const scheduleState: Check = async (operation, inspection) => {
  const timers = startTimersOf(inspection);
  const sample = pick(timers, inspection);
  if (sample === undefined) return;
  const { tenantId, processDefinitionId, processDefinitionKey } = sample;
  const query = { operation, query: { tenantId, processDefinitionId } };
  const actual = itemsIn(itemIn(await read(query, inspection))['timers']);
  const expected = timers.filter((timer) => timer.processDefinitionKey === processDefinitionKey);
  expectCounts(query, actual, expected, ['elementId'], ['dueDate', 'repetitions']);
};

function startTimersOf({ product, history }: Inspection) {
  const changes = history.events.filter((event) => event.valueType === 'SCHEDULE').map(({ value }) => value);
  return product.partitionIds
    .flatMap((partitionId) => entriesOf(product.stateOf(partitionId).timers.table))
    .filter(([, { value }]) => value.elementInstanceKey === NO_KEY)
    .map(([key, { value }]) => {
      const { tenantId, bpmnProcessId } = product
        .stateOf(1)
        .processDefinitions.getOrThrow(value.processDefinitionKey).value;
      const change = changes.findLast(
        (each) => each.tenantId === tenantId && each.bpmnProcessId === bpmnProcessId,
      );
      return {
        tenantId,
        processDefinitionId: bpmnProcessId,
        processDefinitionKey: keyToText(value.processDefinitionKey),
        timerKey: keyToText(key),
        elementId: value.targetElementId,
        dueDate: dateOf(value.dueDate),
        repetitions: value.repetitions,
        paused: change?.pausedElementIds.some((id) => id === '' || id === value.targetElementId) === true,
      };
    });
}
