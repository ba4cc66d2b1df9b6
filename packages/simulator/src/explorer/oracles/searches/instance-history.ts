/** Checks the endpoints that list the history of one process instance, variable or job. */
import { keyToText } from '@grevy/protocol';
import { ELEMENT_INSTANCES } from './entities/element-instances.js';
import { jobLifeCycles } from './entities/jobs.js';
import { VARIABLES } from './entities/variables.js';
import { itemsOf } from './entity.js';
import { type Check, expectFields, expectItems, pick, read, readItems } from './inspection.js';
import { dateOf, type Item, itemIn, itemsIn, listIn, textIn, textOrNull } from './item.js';

const WHOLE_LIST = { limit: '10000' };

/**
 * Returns a check of an endpoint that lists the element instances of a process instance or a scope.
 * @param owner the field of an element instance that must equal the key in the request's path
 */
function historyBy(owner: 'processInstanceKey' | 'elementInstanceScopeKey', parameter: string): Check {
  return async (operation, inspection) => {
    const elements = itemsOf(ELEMENT_INSTANCES, inspection.history);
    const key = pick(elements, inspection)?.[owner];
    if (key === undefined) return;
    const query = { operation, path: { [parameter]: textIn(key) }, query: WHOLE_LIST };
    const expected = elements
      .filter((element) => element[owner] === key)
      .map((element): Item => {
        const { elementInstanceKey, elementInstanceScopeKey = null, processInstanceKey } = element;
        const called = inspection.history
          .eventsOf('PROCESS_INSTANCE')
          .find(({ value }) => keyToText(value.parentElementInstanceKey) === elementInstanceKey);
        return {
          ...element,
          scopeKey: elementInstanceScopeKey === processInstanceKey ? null : elementInstanceScopeKey,
          hasChildren: elements.some((child) => child['elementInstanceScopeKey'] === elementInstanceKey),
          calledProcessInstanceKey: called === undefined ? null : keyToText(called.value.processInstanceKey),
        };
      });
    expectItems(query, itemsIn(itemIn(await read(query, inspection))['entries']), expected, [
      'elementInstanceKey',
    ]);
  };
}

export const wholeHistory = historyBy('processInstanceKey', 'processInstanceKey');
export const historyOfScope = historyBy('elementInstanceScopeKey', 'scopeKey');

export const variableChanges: Check = async (operation, inspection) => {
  const variable = pick(itemsOf(VARIABLES, inspection.history), inspection);
  if (variable === undefined) return;
  const query = { operation, path: { variableKey: textIn(variable['variableKey']) }, query: WHOLE_LIST };
  const values = (await readItems(query, inspection)).map(({ value = null }) => value);
  expectFields(query, { values }, { values: listIn(variable['everyValue']).toReversed() });
};

/** The length to which the API truncates the message of a job failure (docs/reference/limits.md). */
const FAILURE_MESSAGE_LENGTH = 500;

export const jobFailures: Check = async (operation, inspection) => {
  const failures = jobLifeCycles(inspection.history)
    .map((events) => events.filter(({ intent }) => intent === 'FAILED'))
    .filter((events) => events.length > 0);
  const events = pick(failures, inspection) ?? [];
  if (events[0] === undefined) return;
  const query = { operation, path: { jobKey: keyToText(events[0].key) }, query: WHOLE_LIST };
  const expected = events.map(({ value, position, timestamp }) => ({
    position,
    date: dateOf(timestamp),
    worker: textOrNull(value.worker),
    retriesLeft: value.retries,
    errorMessage: value.errorMessage.slice(0, FAILURE_MESSAGE_LENGTH),
  }));
  expectItems(query, await readItems(query, inspection), expected, ['position']);
};
