/** Checks the counts and the exact durations in the performance statistics. Percentiles are estimates, and are not compared. */
import { ELEMENT_INSTANCES } from '../entities/element-instances.js';
import { PROCESS_DEFINITIONS } from '../entities/process-definitions.js';
import { PROCESS_INSTANCES } from '../entities/process-instances.js';
import { type Entity, itemsOf } from '../entity.js';
import { matching } from '../filter.js';
import {
  type Check,
  expectCounts,
  expectFields,
  type Inspection,
  pick,
  read,
  readItems,
} from '../inspection.js';
import { groupsOf, type Item, itemIn, itemsIn, listIn, textIn, withFields } from '../item.js';
import { pathOf } from '../search-check.js';
import { takenFlows } from './element-statistics.js';
import { drawHours, HOUR_MS, type Period, startOfHour } from './periods.js';

const THROUGHPUT = ['started', 'hadIncident', 'completed', 'canceled'];
const LISTED_SLOW_INSTANCES = 10;
const LISTED_BUSY_INSTANCES = 10;
const BUSY_PERIOD_MS = 5 * 60_000;

/** Checks the counts of finished instances in the last 24 hours. Deleting an instance's history does not change them. */
export const finishedInstances: Check = async (operation, inspection) => {
  const ends = inspection.history
    .eventsOf('PROCESS_INSTANCE')
    .filter(
      ({ intent, value }) => value.bpmnElementType === 'PROCESS' && /_(COMPLETED|TERMINATED)$/.test(intent),
    );
  const hours = Array.from(
    { length: 24 },
    (_, index) => startOfHour(inspection.product.nowMs) + (index - 23) * HOUR_MS,
  );
  const recent = ends.filter(({ timestamp }) => hours.includes(startOfHour(timestamp)));
  const expected = groupsOf(recent, ({ value }) => [value.bpmnProcessId, value.tenantId]).map((group) => ({
    processDefinitionId: group[0].value.bpmnProcessId,
    tenantId: group[0].value.tenantId,
    finished: group.length,
    byHour: hours.map((hour) => group.filter(({ timestamp }) => startOfHour(timestamp) === hour).length),
  }));
  const actual = await readItems({ operation }, inspection);
  expectCounts({ operation }, actual, expected, ['processDefinitionId', 'tenantId'], ['finished', 'byHour']);
};

/**
 * Checks the list of busiest instances. The counts are exact, because no scenario exceeds the number of elements that the query
 * reads.
 */
export const busiestInstances: Check = async (operation, inspection) => {
  const { history, product } = inspection;
  const recent = ELEMENT_INSTANCES.itemsOf(history).filter(
    ({ startDate }) =>
      typeof startDate === 'string' && Date.parse(startDate) >= product.nowMs - BUSY_PERIOD_MS,
  );
  const expected = PROCESS_INSTANCES.itemsOf(history)
    .filter(({ endDate }) => endDate === null)
    .map(({ processInstanceKey }) => ({
      processInstanceKey: processInstanceKey as string,
      activatedElements: recent.filter((each) => each['rootProcessInstanceKey'] === processInstanceKey)
        .length,
    }))
    .filter(({ activatedElements }) => activatedElements > 0)
    .sort(
      (one, other) =>
        other.activatedElements - one.activatedElements ||
        one.processInstanceKey.localeCompare(other.processInstanceKey),
    )
    .slice(0, LISTED_BUSY_INSTANCES);
  const actual = await readItems({ operation }, inspection);
  expectCounts({ operation }, actual, expected, ['processInstanceKey'], ['activatedElements']);
};

export const throughput: Check = async (operation, inspection) => {
  const period = drawHours(inspection);
  const selection = await select(operation, PROCESS_INSTANCES, period, inspection);
  if (selection === undefined) return;
  const { query, response, items } = selection;
  const figuresOf = (instances: readonly Item[], includes: Period['includes']): Item => {
    const count = (date: string, filter: Item) =>
      matching(instances, filter, PROCESS_INSTANCES).filter((each) => includes(epochMsOf(each, date))).length;
    return {
      started: count('startDate', {}),
      hadIncident: count('startDate', { hadIncident: true }),
      completed: count('endDate', { state: 'COMPLETED' }),
      canceled: count('endDate', { state: 'TERMINATED' }),
    };
  };
  expectFields(query, withFields(itemIn(response['total']), THROUGHPUT), figuresOf(items, period.includes));
  const versions = groupsOf(items, ({ processDefinitionVersion }) => processDefinitionVersion)
    .map((group): Item => ({
      version: group[0]['processDefinitionVersion'] ?? null,
      ...figuresOf(group, period.includes),
    }))
    .filter((figures) => THROUGHPUT.some((field) => figures[field] !== 0));
  expectCounts(query, itemsIn(response['versions']), versions, ['version'], THROUGHPUT);
  const times = items.flatMap((each) => [epochMsOf(each, 'startDate'), epochMsOf(each, 'endDate')]);
  const intervals = [...new Set(times.filter(period.includes).map(startOfHour))].map((hour) => ({
    from: new Date(hour).toISOString(),
    ...figuresOf(items, (epochMs) => startOfHour(epochMs) === hour),
  }));
  expectCounts(query, itemsIn(response['intervals']), intervals, ['from'], THROUGHPUT);
};

/**
 * Checks the number of instances for each path, which is a set of sequence flows. The counts are exact, because a scenario has
 * too few instances to be sampled.
 */
export const paths: Check = async (operation, inspection) => {
  const period = drawHours(inspection);
  const selection = await select(operation, PROCESS_INSTANCES, period, inspection);
  if (selection === undefined) return;
  const { query, response, items } = selection;
  const taken = completedIn(items, period).map((instance) =>
    takenFlows(inspection.history, 'processInstanceKey', instance).map(
      ({ sequenceFlowId }) => sequenceFlowId,
    ),
  );
  const nameOf = (flowIds: readonly string[]) => flowIds.toSorted().join(' ');
  expectFields(query, withFields(response, ['instances']), { instances: taken.length });
  // The same flows make several paths if they connect other elements in another version.
  const listed = Map.groupBy(itemsIn(response['paths']), (path) =>
    nameOf(listIn(path['sequenceFlowIds']).map(textIn)),
  );
  for (const [name, alike] of listed) {
    const instances = taken.filter((flowIds) => nameOf(flowIds) === name).length;
    expectFields(
      query,
      { instances: alike.reduce((sum, path) => sum + Number(path['instances']), 0) },
      { instances },
    );
  }
};

export const slowestInstances: Check = async (operation, inspection) => {
  const period = drawHours(inspection);
  const selection = await select(operation, PROCESS_INSTANCES, period, inspection);
  if (selection === undefined) return;
  const { query, response, items } = selection;
  const durationOf = (instance: Item) =>
    (instance['endDate'] === null ? inspection.product.nowMs : epochMsOf(instance, 'endDate')) -
    epochMsOf(instance, 'startDate');
  const longest = (instances: readonly Item[]) =>
    instances
      .map((instance) => Math.max(0, durationOf(instance)))
      .sort((one, other) => other - one)
      .slice(0, LISTED_SLOW_INSTANCES);
  const listed = (list: string) => itemsIn(response[list]).map(({ durationMs = null }) => durationMs);
  expectFields(
    query,
    { completed: listed('completed'), running: listed('running') },
    {
      completed: longest(completedIn(items, period)),
      running: longest(items.filter(({ endDate }) => endDate === null)),
    },
  );
};

export const endedElements: Check = async (operation, inspection) => {
  const definition = pick(itemsOf(PROCESS_DEFINITIONS, inspection.history), inspection);
  if (definition === undefined) return;
  const query = { operation, path: pathOf(operation, definition) };
  const elements = matching(itemsOf(ELEMENT_INSTANCES, inspection.history), query.path, ELEMENT_INSTANCES);
  const expected = elementCounts(elements).flatMap(({ elementId, finished }) =>
    finished > 0 ? [{ elementId, count: finished }] : [],
  );
  expectCounts(query, await readItems(query, inspection), expected, ['elementId'], ['count']);
};

export const heatMap: Check = async (operation, inspection) => {
  const selection = await select(operation, ELEMENT_INSTANCES, undefined, inspection);
  if (selection === undefined) return;
  const { query, response, items } = selection;
  expectCounts(
    query,
    itemsIn(response['elements']),
    elementCounts(items),
    ['elementId'],
    ['finished', 'waiting'],
  );
};

/**
 * Picks a random process definition and reads its statistics, at random for that version alone or for all versions of the
 * process.
 */
async function select(operation: string, entity: Entity, period: Period | undefined, inspection: Inspection) {
  const definition = pick(itemsOf(PROCESS_DEFINITIONS, inspection.history), inspection);
  if (definition === undefined) return undefined;
  const allVersions = inspection.random() < 0.5;
  const query = {
    operation,
    path: pathOf(operation, definition),
    query: { ...period?.query, allVersions: String(allVersions) },
  };
  const filter = allVersions ? withFields(definition, ['processDefinitionId', 'tenantId']) : query.path;
  const items = matching(itemsOf(entity, inspection.history), filter, entity);
  return { query, items, response: itemIn(await read(query, inspection)) };
}

/** Counts the finished and waiting instances of each element. A multi-instance activity is counted by its inner instances. */
function elementCounts(elements: readonly Item[]) {
  const counted = elements.filter(({ type }) => type !== 'MULTI_INSTANCE_BODY');
  return groupsOf(counted, ({ elementId }) => elementId).map((group) => {
    const waiting = group.filter(({ state }) => state === 'ACTIVE').length;
    return { elementId: textIn(group[0]['elementId']), finished: group.length - waiting, waiting };
  });
}

function completedIn(instances: readonly Item[], { includes }: Period): readonly Item[] {
  return instances.filter((each) => each['state'] === 'COMPLETED' && includes(epochMsOf(each, 'endDate')));
}

/** Returns a date field in epoch milliseconds. A missing date gives NaN, which lies in no period. */
function epochMsOf(item: Item, field: string): number {
  return Date.parse(textIn(item[field]));
}
