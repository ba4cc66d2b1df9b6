/** Checks the wait states of elements: their open jobs, user tasks, subscriptions and timers. */
import type { EngineState } from '@grevy/engine';
import { type Key, keyToText } from '@grevy/protocol';
import { entriesOf } from './engine-state.js';
import { JOBS } from './entities/jobs.js';
import { MESSAGE_SUBSCRIPTIONS } from './entities/message-subscriptions.js';
import { instanceFields, scopesOf } from './entities/scopes.js';
import { USER_TASKS } from './entities/user-tasks.js';
import { itemsOf } from './entity.js';
import type { History } from './history.js';
import { type Check, expectItems, type Inspection, pick, readItems } from './inspection.js';
import { groupsOf, type Item, textIn, withFields } from './item.js';
import { checkSearch, pathOf } from './search-check.js';

/** A wait state: the key of the waiting element instance, and the details of what it waits for. */
type Wait = readonly [string, Item];

export const waitStates: Check = async (operation, inspection) => {
  const rules = { id: ['elementInstanceKey', 'details'] };
  await checkSearch({ operation, items: waitStatesOf(inspection), rules }, inspection);
};

export const waitStatesByElement: Check = async (operation, inspection) => {
  const all = waitStatesOf(inspection);
  const sample = pick(all, inspection);
  if (sample === undefined) return;
  const ofInstance = all.filter(
    ({ processInstanceKey }) => processInstanceKey === sample['processInstanceKey'],
  );
  const expected = groupsOf(ofInstance, ({ elementId }) => elementId).map((group) => ({
    ...group[0],
    waitingCount: new Set(group.map(({ elementInstanceKey }) => elementInstanceKey)).size,
  }));
  const query = { operation, path: pathOf(operation, sample) };
  expectItems(query, await readItems(query, inspection), expected, ['elementId']);
};

function waitStatesOf({ product, history }: Inspection): readonly Item[] {
  const waits = [
    ...waitsInRecords(history),
    ...product.partitionIds.flatMap((partitionId) => waitsInState(product.stateOf(partitionId))),
  ];
  return scopesOf(history).flatMap(({ key, state, value }) =>
    waits
      .filter(([waitingKey]) => state === 'ACTIVE' && waitingKey === keyToText(key))
      .map(([elementInstanceKey, details]) => ({
        ...instanceFields(history, value.processInstanceKey),
        elementInstanceKey,
        elementId: value.elementId,
        elementType: value.bpmnElementType,
        bpmnProcessId: value.bpmnProcessId,
        tenantId: value.tenantId,
        waitStateType: details['waitStateType'] ?? null,
        details,
      })),
  );
}

/**
 * Derives wait states from the records. A job with an incident is not a wait state, and the job of a job-based user task is one
 * only during its backoff.
 */
function waitsInRecords(history: History): readonly Wait[] {
  const wait = (item: Item, details: Item): Wait => [textIn(item['elementInstanceKey']), details];
  const tasks = itemsOf(USER_TASKS, history).filter(({ state }) => state === 'CREATED');
  const jobs = itemsOf(JOBS, history).filter(({ phase }) => phase !== 'ENDED');
  const isWorkedOn = ({ phase, isBackingOff }: Item) => phase !== 'BLOCKED' && isBackingOff === false;
  return [
    ...jobs
      .filter((job) => job['phase'] !== 'BLOCKED')
      .filter((job) => !isWorkedOn(job) || !tasks.some(({ userTaskKey }) => userTaskKey === job['jobKey']))
      .map((job) => {
        const { jobKey = null, type: jobType = null, kind: jobKind = null } = job;
        const rest = withFields(job, ['listenerEventType', 'retries']);
        return wait(job, { waitStateType: 'JOB', jobKey, jobType, jobKind, ...rest });
      }),
    ...tasks
      .filter(({ userTaskKey }) => jobs.every((job) => job['jobKey'] !== userTaskKey || isWorkedOn(job)))
      .map((task) =>
        wait(task, {
          waitStateType: 'USER_TASK',
          taskKey: task['userTaskKey'] ?? null,
          dueDate: task['dueDate'] ?? null,
        }),
      ),
    ...itemsOf(MESSAGE_SUBSCRIPTIONS, history)
      .filter(({ isOpen }) => isOpen === true)
      .map((each) =>
        wait(each, { waitStateType: 'MESSAGE', ...withFields(each, ['messageName', 'correlationKey']) }),
      ),
  ];
}

function waitsInState(state: EngineState): readonly Wait[] {
  const wait = (key: Key, details: Item): Wait => [keyToText(key), details];
  return [
    ...entriesOf(state.timers.table).map(([, { value }]) =>
      wait(value.elementInstanceKey, {
        waitStateType: 'TIMER',
        dueDate: value.dueDate,
        repetitions: value.repetitions,
      }),
    ),
    ...entriesOf(state.signalSubscriptions.table).map(([, { value }]) =>
      wait(value.catchEventInstanceKey, { waitStateType: 'SIGNAL', signalName: value.signalName }),
    ),
    ...entriesOf(state.conditionalSubscriptions.table).map(([, { value }]) =>
      wait(value.elementInstanceKey, {
        waitStateType: 'CONDITION',
        expression: value.condition,
        events: value.variableEvents.length > 0 ? value.variableEvents : ['create', 'update'],
      }),
    ),
  ];
}
