/** Checks the statistics that show how many tokens are at each element and which sequence flows were taken. */
import { keyToText } from '@grevy/protocol';
import { ELEMENT_INSTANCES } from '../entities/element-instances.js';
import { PROCESS_DEFINITIONS } from '../entities/process-definitions.js';
import { PROCESS_INSTANCES } from '../entities/process-instances.js';
import { itemsOf } from '../entity.js';
import { matching } from '../filter.js';
import type { History } from '../history.js';
import { type Check, expectItems, type Inspection, pick, readItems } from '../inspection.js';
import { countDistinct, groupsOf, type Item } from '../item.js';
import { drawFilter, pathOf } from '../search-check.js';

/** Checks the element counts of one process instance, across all versions that it has run in. */
export const elementsOfInstance: Check = async (operation, inspection) => {
  const instance = pickInstance(inspection);
  if (instance === undefined) return;
  const query = { operation, path: pathOf(operation, instance) };
  const expected = statisticsOf(elementsIn([instance], inspection.history), 'elementInstanceKey');
  expectItems(query, await readItems(query, inspection), expected, ['elementId']);
};

/** Checks the element statistics of a definition, which count for each element the process instances that have reached it. */
export const elementsOfDefinition: Check = async (operation, inspection) => {
  const { history, random } = inspection;
  const definition = pickInstance(inspection) ?? pick(itemsOf(PROCESS_DEFINITIONS, history), inspection);
  if (definition === undefined) return;
  const path = pathOf(operation, definition);
  const instances = matching(itemsOf(PROCESS_INSTANCES, history), path, PROCESS_INSTANCES);
  for (const filter of [{}, drawFilter(operation, instances, random)]) {
    const query = { operation, path, body: { filter } };
    const elements = elementsIn(matching(instances, filter, PROCESS_INSTANCES), history);
    const expected = statisticsOf(elements, 'processInstanceKey');
    expectItems(query, await readItems(query, inspection), expected, ['elementId']);
  }
};

/** Picks a random instance. Migrated instances are preferred, because their history spans several definitions. */
function pickInstance(inspection: Inspection): Item | undefined {
  const { history, random } = inspection;
  const instances = itemsOf(PROCESS_INSTANCES, history);
  const migrated = instances.filter(
    (instance) => countDistinct([instance, ...elementsIn([instance], history)], 'processDefinitionKey') > 1,
  );
  return pick(migrated.length > 0 && random() < 0.5 ? migrated : instances, inspection);
}

function elementsIn(instances: readonly Item[], history: History): readonly Item[] {
  const keys = new Set(instances.map(({ processInstanceKey }) => processInstanceKey));
  return itemsOf(ELEMENT_INSTANCES, history).filter(({ processInstanceKey }) => keys.has(processInstanceKey));
}

/**
 * Computes the counts for each element. A multi-instance activity is counted by its inner instances, and its body only if the
 * body itself has an incident.
 */
function statisticsOf(elements: readonly Item[], counted: string): readonly Item[] {
  const shown = elements.filter(
    ({ type, incidentKey }) => type !== 'MULTI_INSTANCE_BODY' || incidentKey !== null,
  );
  return groupsOf(shown, ({ elementId }) => elementId).map((group) => {
    const count = (filter: Item) => countDistinct(matching(group, filter, ELEMENT_INSTANCES), counted);
    return {
      elementId: group[0]['elementId'] ?? null,
      active: count({ state: 'ACTIVE', hasIncident: false }),
      incidents: count({ state: 'ACTIVE', hasIncident: true }),
      completed: count({ state: 'COMPLETED' }),
      canceled: count({ state: 'TERMINATED' }),
    };
  });
}

export const flowsOfInstance: Check = async (operation, inspection) => {
  const instance = pickInstance(inspection);
  if (instance === undefined) return;
  const query = { operation, path: pathOf(operation, instance) };
  const expected = takenFlows(inspection.history, 'processInstanceKey', instance).map((flow) => ({
    ...instance,
    ...flow,
    elementId: flow.sequenceFlowId,
  }));
  expectItems(query, await readItems(query, inspection), expected, ['sequenceFlowId']);
};

export const flowsOfDefinition: Check = async (operation, inspection) => {
  const definition = pick(itemsOf(PROCESS_DEFINITIONS, inspection.history), inspection);
  if (definition === undefined) return;
  const query = { operation, path: pathOf(operation, definition) };
  const expected = takenFlows(inspection.history, 'processDefinitionKey', definition);
  expectItems(query, await readItems(query, inspection), expected, ['sequenceFlowId']);
};

/**
 * Counts how often each sequence flow was taken. A deletion event of a flow lowers its count. A migration writes one when it
 * moves a token that waits at a join to a flow of the target process.
 */
export function takenFlows(
  history: History,
  field: 'processInstanceKey' | 'processDefinitionKey',
  owner: Item,
) {
  const events = history
    .eventsOf('PROCESS_INSTANCE')
    .filter(
      ({ value }) => value.bpmnElementType === 'SEQUENCE_FLOW' && keyToText(value[field]) === owner[field],
    )
    .filter(({ value }) => !history.isDeleted(value.processInstanceKey));
  return groupsOf(events, ({ value }) => value.elementId)
    .map((group) => ({
      sequenceFlowId: group[0].value.elementId,
      taken: group.reduce((sum, { intent }) => sum + (intent === 'SEQUENCE_FLOW_TAKEN' ? 1 : -1), 0),
    }))
    .filter(({ taken }) => taken > 0);
}
