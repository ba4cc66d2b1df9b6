/** Checks the searches and lists that are scoped to one process definition, process instance, element instance or user task. */
import { isDeepStrictEqual } from 'node:util';
import { INCIDENTS } from './entities/incidents.js';
import { PROCESS_DEFINITIONS } from './entities/process-definitions.js';
import { PROCESS_INSTANCES } from './entities/process-instances.js';
import { USER_TASKS } from './entities/user-tasks.js';
import { VARIABLES } from './entities/variables.js';
import { type Entity, itemsOf } from './entity.js';
import { type Check, pick, read, violation } from './inspection.js';
import { groupsOf, type Item, itemsIn, listIn, withFields } from './item.js';
import { checkSearch, pathOf } from './search-check.js';

/**
 * Returns the check of the incident search within a process or element instance, which includes the incidents of called
 * processes.
 */
export function incidentsWithin(scopes: Entity): Check {
  return async (operation, inspection) => {
    const all = itemsOf(scopes, inspection.history);
    const withIncident = all.filter(({ hasIncident }) => hasIncident === true);
    const scope = pick(inspection.random() < 0.5 ? withIncident : all, inspection);
    if (scope === undefined) return;
    const path = pathOf(operation, scope);
    const items = itemsOf(INCIDENTS, inspection.history).filter(({ ancestorKeys }) =>
      Object.values(path).every((key) => listIn(ancestorKeys).includes(key)),
    );
    await checkSearch({ operation, path, items, rules: INCIDENTS }, inspection);
  };
}

/**
 * Builds the check for a search of a user task's variables.
 * @param select gets the task's visible variables of one name, from the innermost scope outwards, and returns those that the
 * search should find
 */
function variablesOfTask(select: (variables: readonly Item[]) => readonly Item[]): Check {
  return async (operation, inspection) => {
    const task = pick(itemsOf(USER_TASKS, inspection.history), inspection);
    if (task === undefined) return;
    const visible = itemsIn(task['visibleVariables']);
    const items = groupsOf(visible, ({ name }) => name).flatMap(select);
    await checkSearch({ operation, path: pathOf(operation, task), items, rules: VARIABLES }, inspection);
  };
}

export const visibleVariables = variablesOfTask((variables) => variables);
export const effectiveVariables = variablesOfTask((variables) => variables.slice(0, 1));

export const variableNames: Check = async (operation, inspection) => {
  const { history } = inspection;
  const definition = pick(itemsOf(PROCESS_DEFINITIONS, history), inspection);
  if (definition === undefined) return;
  const instanceKeys = itemsOf(PROCESS_INSTANCES, history)
    .filter(({ processDefinitionKey }) => processDefinitionKey === definition['processDefinitionKey'])
    .map(({ processInstanceKey }) => processInstanceKey);
  const variables = itemsOf(VARIABLES, history).filter(({ processInstanceKey }) =>
    instanceKeys.includes(processInstanceKey),
  );
  const items = groupsOf(variables, ({ name }) => name).map(([variable]) => withFields(variable, ['name']));
  await checkSearch(
    { operation, path: pathOf(operation, definition), items, rules: { id: ['name'] } },
    inspection,
  );
};

export const callHierarchy: Check = async (operation, inspection) => {
  const instances = itemsOf(PROCESS_INSTANCES, inspection.history);
  const instance = pick(instances, inspection);
  if (instance === undefined) return;
  const expected: Item[] = [];
  // Walk up through the calling instances. The walk ends early at a caller whose history was deleted, as the API's result does.
  for (let caller: Item | undefined = instance; caller !== undefined;) {
    const { processInstanceKey = null, processDefinitionKey = null, parentProcessInstanceKey }: Item = caller;
    const processDefinitionName = caller['processDefinitionName'] ?? caller['processDefinitionId'] ?? null;
    expected.unshift({ processInstanceKey, processDefinitionKey, processDefinitionName });
    caller = instances.find((each) => each['processInstanceKey'] === parentProcessInstanceKey);
  }
  const query = { operation, path: pathOf(operation, instance) };
  const actual = itemsIn(await read(query, inspection)).map(({ hasIncident: _, ...entry }) => entry);
  if (!isDeepStrictEqual(actual, expected)) throw violation(query, 'has wrong callers', { expected, actual });
};
