/** The expected process instances, with the related entities that their filters refer to. */
import { keyToText } from '@grevy/protocol';
import { type Entity, itemsOf } from '../entity.js';
import { meetsEach, onOneOf } from '../filter.js';
import type { History } from '../history.js';
import { dateOf, type Item, keyOrNull } from '../item.js';
import { hasValues, hasVariables } from '../variable-filters.js';
import { BATCH_OPERATION_ITEMS } from './batch-operations.js';
import { ELEMENT_INSTANCES } from './element-instances.js';
import { activeIncidentsWithin, hadIncidentWithin, INCIDENTS } from './incidents.js';
import { JOBS } from './jobs.js';
import { definitionFields } from './process-definitions.js';
import { ancestorsOf, instanceFields, lifeCycleFields, type Scope, scopesOf } from './scopes.js';
import { currentVariables, knownVariables } from './variables.js';

/** A filter for the instances that have not ended. */
export const RUNNING: Item = { state: { $in: ['ACTIVE', 'SUSPENDED'] } };

export const PROCESS_INSTANCES: Entity = {
  id: ['processInstanceKey'],
  key: 'processInstanceKey',
  conditions: {
    tags: meetsEach('tags'),
    variables: hasVariables('variables'),
    values: hasValues,
    ...onOneOf(
      'elements',
      ['elementId', 'elementInstanceState', 'hasElementInstanceIncident'],
      'elementInstanceState',
    ),
    ...onOneOf('incidents', ['errorMessage', 'incidentErrorHashCode']),
    ...onOneOf('waitingJobs', ['waitingJobType']),
    ...onOneOf('batchOperations', ['batchOperationKey', 'batchOperationId']),
  },
  itemsOf: (history) =>
    scopesOf(history)
      .filter(({ value }) => value.bpmnElementType === 'PROCESS')
      .map((instance) => instanceOf(history, instance)),
};

function instanceOf(history: History, instance: Scope): Item {
  const { key, value } = instance;
  const related = (entity: Entity) =>
    itemsOf(entity, history).filter(({ processInstanceKey }) => processInstanceKey === keyToText(key));
  return {
    ...definitionFields(history, value.processDefinitionKey),
    ...instanceFields(history, key),
    ...lifeCycleFields(instance),
    parentProcessInstanceKey: keyOrNull(value.parentProcessInstanceKey),
    parentElementInstanceKey: keyOrNull(value.parentElementInstanceKey),
    hasIncident: activeIncidentsWithin(history, key).length > 0,
    hadIncident: hadIncidentWithin(history, key),
    isStartDateExact: true,
    ...suspensionFields(history, instance),
    ancestorKeys: ancestorsOf(history, key).map((scope) => keyToText(scope.key)),
    everyProcessId: history.computed(processIdsOf),
    variables: currentVariables(history, key),
    knownVariables: knownVariables(history, key),
    elements: related(ELEMENT_INSTANCES).map(({ elementId = null, state = null, hasIncident = null }) => ({
      elementId,
      elementInstanceState: state,
      hasElementInstanceIncident: hasIncident,
    })),
    incidents: related(INCIDENTS).filter(({ state }) => state === 'ACTIVE'),
    hasRetriesLeft: related(JOBS).some(({ hasFailedWithRetriesLeft }) => hasFailedWithRetriesLeft === true),
    waitingJobs: related(JOBS)
      .filter(({ phase }) => phase === 'WAITING')
      .map(({ type = null }) => ({ waitingJobType: type })),
    batchOperations: related(BATCH_OPERATION_ITEMS).map(({ batchOperationKey = null }) => ({
      batchOperationKey,
      batchOperationId: batchOperationKey,
    })),
  };
}

function suspensionFields(history: History, { key, state }: Scope): Item {
  const last = history
    .eventsOf('PROCESS_INSTANCE_SUSPENSION')
    .findLast((event) => event.key === key && ['SUSPENDED', 'RESUMED'].includes(event.intent));
  return state === 'ACTIVE' && last?.intent === 'SUSPENDED'
    ? { state: 'SUSPENDED', suspendedDate: dateOf(last.timestamp) }
    : { suspendedDate: null };
}

function processIdsOf(history: History): readonly string[] {
  return [...new Set(history.eventsOf('PROCESS').map(({ value }) => value.bpmnProcessId))];
}
