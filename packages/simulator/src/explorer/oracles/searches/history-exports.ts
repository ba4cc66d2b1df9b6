/** Checks the exports of instances, user tasks and the event log (docs/guides/analysis.md). */
import { keyToText } from '@grevy/protocol';
import type { Json } from '../../product.js';
import { ELEMENT_INSTANCES } from './entities/element-instances.js';
import { JOBS } from './entities/jobs.js';
import { PROCESS_INSTANCES } from './entities/process-instances.js';
import { USER_TASKS } from './entities/user-tasks.js';
import { VARIABLES } from './entities/variables.js';
import { type Entity, itemsOf } from './entity.js';
import { matching } from './filter.js';
import type { History } from './history.js';
import { type Check, expectItems, pick, read } from './inspection.js';
import { type Item, itemIn, itemsIn, textIn } from './item.js';
import { drawFilter } from './search-check.js';

const ACTIVITY_OR_EVENT = /(TASK|_EVENT|CALL_ACTIVITY)$/;

export const exportedInstances = exportOf('processInstanceKey', (instance) => [
  { ...instance, durationMs: durationMs(instance['startDate'], instance['endDate']) },
]);

export const exportedUserTasks = exportOf('userTaskKey', (instance, history) =>
  partsOf(USER_TASKS, instance, history).map((task) => ({
    ...task,
    durationMs: durationMs(task['creationDate'], task['completionDate']),
    completedBy: completerOf(task, history),
  })),
);

export const exportedEvents = exportOf('elementInstanceKey', (instance, history) =>
  partsOf(ELEMENT_INSTANCES, instance, history)
    .filter(({ state, type }) => state === 'COMPLETED' && ACTIVITY_OR_EVENT.test(textIn(type)))
    .map((element) => ({
      ...element,
      ...Object.fromEntries(Object.entries(instance).map(([name, value]) => [`case:${name}`, value])),
      'case:concept:name': textIn(instance['processInstanceKey']),
      'concept:name': textIn(element['elementName']),
      'time:timestamp': textIn(element['endDate']),
      'org:resource': resourceOf(element, history),
      completedBy: completerOf(taskOf(element, history), history),
      start_timestamp: textIn(element['startDate']),
      elementType: textIn(element['type']),
    })),
);

/**
 * Returns the check of an export. `id` is the field that identifies a row, and `rowsOf` gives the expected rows of an instance.
 */
function exportOf(id: string, rowsOf: (instance: Item, history: History) => readonly Item[]): Check {
  return async (operation, inspection) => {
    const { history, random } = inspection;
    const all = itemsOf(PROCESS_INSTANCES, history);
    const filter = all.length > 0 && random() < 0.5 ? drawFilter(operation, all, random) : {};
    const name = textIn(pick(itemsOf(VARIABLES, history), inspection)?.['name'] ?? 'none');
    const expected = matching(all, filter, PROCESS_INSTANCES).flatMap((instance) => {
      const own = partsOf(VARIABLES, instance, history).findLast(
        (each) => each['name'] === name && each['scopeKey'] === instance['processInstanceKey'],
      );
      const variables =
        own === undefined ? {} : { [name]: JSON.parse(textIn(itemIn(own['whole'])['value'])) as Json };
      return rowsOf(instance, history).map((row) => ({ ...row, variables }));
    });
    const query = { operation, body: { filter, variableNames: [name], format: 'jsonl' } };
    expectItems(query, itemsIn(await read(query, inspection)), expected, [id]);
  };
}

function partsOf(entity: Entity, { processInstanceKey }: Item, history: History): readonly Item[] {
  return itemsOf(entity, history).filter((each) => each['processInstanceKey'] === processInstanceKey);
}

/** Returns an element's latest user task. It can have two if a migration has replaced a job-based task with a native one. */
function taskOf({ elementInstanceKey }: Item, history: History): Item | undefined {
  const keyOf = (task: Item) => BigInt(textIn(task['userTaskKey']));
  const tasks = itemsOf(USER_TASKS, history).filter(
    (each) => each['elementInstanceKey'] === elementInstanceKey,
  );
  return tasks.toSorted((one, other) => Number(keyOf(one) - keyOf(other))).at(-1);
}

/** Returns the sender of the task's last completion. That of a suspended job is kept, and takes effect without a request. */
function completerOf(task: Item | undefined, history: History): Json {
  if (task?.['state'] !== 'COMPLETED') return null;
  const requests = [
    ...history.eventsOf('JOB').filter(({ intent }) => intent === 'COMPLETED' || intent === 'COMPLETION_KEPT'),
    ...history.eventsOf('USER_TASK').filter(({ intent }) => intent === 'COMPLETING'),
  ]
    .filter(({ key }) => keyToText(key) === task['userTaskKey'])
    .flatMap((completion) => history.requestOf(completion) ?? []);
  return requests.at(-1)?.sender?.name ?? null;
}

function resourceOf(element: Item, history: History): Json {
  if (element['type'] === 'USER_TASK') return taskOf(element, history)?.['assignee'] ?? null;
  const isOwn = (each: Item) => each['elementInstanceKey'] === element['elementInstanceKey'];
  const job = itemsOf(JOBS, history).findLast((each) => isOwn(each) && each['kind'] === 'BPMN_ELEMENT');
  return job?.['worker'] || null;
}

function durationMs(start: Json | undefined, end: Json | undefined): number | null {
  return end === null ? null : Date.parse(textIn(end)) - Date.parse(textIn(start));
}
