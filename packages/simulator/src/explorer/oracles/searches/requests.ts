/**
 * Checks the list of processes that a person can start, and the list of requests (process instances) that a person has started.
 */
import { isDeepStrictEqual } from 'node:util';
import { documentEntries, keyToText } from '@grevy/protocol';
import { ADMINISTRATOR } from '../../product.js';
import { ELEMENT_INSTANCES } from './entities/element-instances.js';
import { definitionOf, PROCESS_DEFINITIONS } from './entities/process-definitions.js';
import { PROCESS_INSTANCES } from './entities/process-instances.js';
import { ancestorsOf, type Scope, scopesOf } from './entities/scopes.js';
import { USER_TASKS } from './entities/user-tasks.js';
import { itemsOf } from './entity.js';
import type { History } from './history.js';
import {
  type Check,
  expectCounts,
  expectFields,
  expectItems,
  type Inspection,
  pick,
  read,
  readItems,
  violation,
} from './inspection.js';
import { type Item, itemIn, itemsIn, listIn, textIn } from './item.js';

/** The page size is small, so that most scenarios have several pages. */
const PAGE_SIZE = 3;
const COMPARED = ['processDefinitionId', 'processName', 'tenantId', 'startDate', 'endDate', 'state'];

export const startableProcesses: Check = async (operation, inspection) => {
  const expected = itemsOf(PROCESS_DEFINITIONS, inspection.history).filter(
    ({ isLatestVersion, hasNoneStartEvent }) => isLatestVersion === true && hasNoneStartEvent === true,
  );
  expectItems({ operation }, await readItems({ operation }, inspection), expected, PROCESS_DEFINITIONS.id);
};

/**
 * Checks all pages of a person's requests. Without authentication, the query has to name the instances that count as requests.
 */
export const ownRequests: Check = async (operation, inspection) => {
  const { history, product } = inspection;
  const isSignedIn = product.installation.hasAuthorizations || product.installation.hasTenants;
  const roots = scopesOf(history).filter(
    ({ value }) =>
      value.bpmnElementType === 'PROCESS' &&
      value.parentProcessInstanceKey < 0 &&
      (!isSignedIn || value.startedBy === ADMINISTRATOR),
  );
  const named = isSignedIn ? {} : { processInstanceKeys: roots.map(({ key }) => keyToText(key)) };
  const query = { operation, body: { ...named, limit: PAGE_SIZE } };
  const actual: Item[] = [];
  let page = itemIn(await read(query, inspection));
  for (;;) {
    actual.push(...itemsIn(page['items']));
    const after = page['nextCursor'] ?? null;
    if (after === null || actual.length > roots.length) break;
    page = itemIn(await read({ operation, body: { ...query.body, after } }, inspection));
  }
  const single = pick(actual, inspection);
  if (single !== undefined) await checkHistory(single, inspection);
  const expected = roots.map((root) => requestOf(history, root));
  expectCounts(query, actual, expected, ['processInstanceKey'], COMPARED);
  const starts = actual.map(({ startDate }) => textIn(startDate));
  if (!isDeepStrictEqual(starts, starts.toSorted().reverse()))
    throw violation(query, 'has a wrong order', starts);
  for (const request of actual) {
    const { steps = [], outcomes } =
      expected.find((each) => each['processInstanceKey'] === request['processInstanceKey']) ?? {};
    const shown = [...new Set(itemsIn(request['steps']).map(formatStep))].sort();
    if (request['hasMoreSteps'] === false && !isDeepStrictEqual(shown, steps))
      throw violation(query, 'has wrong steps', { expected: steps, item: request });
    if (!listIn(outcomes).includes(request['outcome'] ?? null))
      throw violation(query, 'has a wrong outcome', { expected: outcomes ?? null, item: request });
  }
};

async function checkHistory(request: Item, inspection: Inspection): Promise<void> {
  const { history } = inspection;
  const path = { processInstanceKey: textIn(request['processInstanceKey']) };
  const query = { operation: 'GET /grevy/requests/{processInstanceKey}', path };
  const { history: shown = null, ...fields } = itemIn(await read(query, inspection));
  expectFields(query, fields, request);
  const { timeline, submitted } = itemIn(shown);
  const endDates = new Set(itemsOf(ELEMENT_INSTANCES, history).map(({ endDate }) => endDate));
  // The timeline may also show the completion date of a user task. That is earlier than the end of its element if an end listener
  // or an incident delays the element.
  for (const { completionDate } of itemsOf(USER_TASKS, history)) endDates.add(completionDate);
  if (shown === null || !itemsIn(timeline).every(({ endDate }) => endDates.has(endDate)))
    throw violation(query, 'has a wrong timeline', shown);
  expectItems(query, itemsIn(submitted), submittedWith(history, path.processInstanceKey), ['name']);
}

/**
 * Returns the variables with which an instance was created, even if they were overwritten later. An instance that an event
 * started has none.
 */
function submittedWith(history: History, processInstanceKey: string): readonly Item[] {
  return history
    .eventsOf('PROCESS_INSTANCE_CREATION')
    .filter(({ value }) => keyToText(value.processInstanceKey) === processInstanceKey)
    .flatMap(({ value }) => [...documentEntries(value.variables)])
    .map(([name, value]) => ({ name, value, isTruncated: false }));
}

/**
 * Builds the expected request for a root instance. `outcomes` lists every reached end event, because the product may show any of
 * them.
 */
function requestOf(history: History, root: Scope): Item {
  const processInstanceKey = keyToText(root.key);
  const instance =
    itemsOf(PROCESS_INSTANCES, history).find((each) => each['processInstanceKey'] === processInstanceKey) ??
    {};
  const within = scopesOf(history).filter(
    (scope) => scope.value.bpmnElementType !== 'PROCESS' && ancestorsOf(history, scope.key).includes(root),
  );
  const ends = within.filter(
    ({ value, state }) => value.bpmnElementType === 'END_EVENT' && state === 'COMPLETED',
  );
  const hasOwnEnd = ends.some(({ value }) => value.flowScopeKey === root.key);
  const running =
    instance['hasIncident'] === true || instance['state'] === 'SUSPENDED' ? 'DELAYED' : 'ACTIVE';
  return {
    ...instance,
    processName: instance['processDefinitionName'] ?? null,
    state: { ACTIVE: running, COMPLETED: 'COMPLETED', TERMINATED: 'CANCELED' }[root.state],
    steps: stepsAmong(
      history,
      within.filter(({ state }) => state === 'ACTIVE'),
    ),
    outcomes:
      root.state === 'COMPLETED'
        ? [...ends.map((end) => nameOf(history, end)), ...(hasOwnEnd ? [] : [null])]
        : [null],
  };
}

function stepsAmong(history: History, active: readonly Scope[]): readonly string[] {
  const outer = new Set(active.flatMap(({ key }) => ancestorsOf(history, key).slice(1)));
  const tasks = itemsOf(USER_TASKS, history).filter(({ completionDate }) => completionDate === null);
  const steps = active
    .filter((scope) => !outer.has(scope))
    .flatMap(({ key }) => {
      const name = ancestorsOf(history, key)
        .map((scope) => nameOf(history, scope))
        .find((each) => each !== null);
      const task = tasks.find(({ elementInstanceKey }) => elementInstanceKey === keyToText(key));
      return name === undefined && task === undefined
        ? []
        : formatStep({
            name: name ?? null,
            isUserTask: task !== undefined,
            assignee: task?.['assignee'] ?? null,
          });
    });
  return [...new Set(steps)].sort();
}

function formatStep({ name, isUserTask, assignee }: Item): string {
  return JSON.stringify({ name, isUserTask, assignee });
}

function nameOf(
  history: History,
  { value: { processDefinitionKey, elementId, bpmnElementType } }: Scope,
): string | null {
  const { elementNames } = definitionOf(history, processDefinitionKey);
  return (
    (bpmnElementType !== 'PROCESS' && elementNames.get(elementId.replace(/#innerInstance$/, ''))?.trim()) ||
    null
  );
}
