/**
 * The search oracle derives the expected entities from the log records. This file checks those expectations against a second
 * source: the entities that are still open must be exactly the ones in the engine's state.
 */
import type { EngineState } from '@grevy/engine';
import { isKey, type Key, keyToText } from '@grevy/protocol';
import { ELEMENT_INSTANCES } from './entities/element-instances.js';
import { INCIDENTS } from './entities/incidents.js';
import { JOBS } from './entities/jobs.js';
import { MESSAGE_SUBSCRIPTIONS } from './entities/message-subscriptions.js';
import { PROCESS_INSTANCES, RUNNING } from './entities/process-instances.js';
import { scopesOf } from './entities/scopes.js';
import { USER_TASKS } from './entities/user-tasks.js';
import { VARIABLES } from './entities/variables.js';
import { type Entity, itemsOf } from './entity.js';
import { matching } from './filter.js';
import type { History } from './history.js';
import { expectItems, type Inspection } from './inspection.js';
import type { Item } from './item.js';

interface OpenEntities {
  readonly entity: Entity;
  readonly isOpen: (history: History) => Item;
  readonly inState: (state: EngineState) => readonly Item[];
}

const JOB_PHASES = {
  ACTIVATABLE: 'WAITING',
  SUSPENDED: 'WAITING',
  COMPLETION_KEPT: 'WAITING',
  FAILURE_KEPT: 'WAITING',
  ERROR_KEPT: 'WAITING',
  ACTIVATED: 'ACTIVATED',
  FAILED: 'BLOCKED',
  ERROR_THROWN: 'BLOCKED',
};

const OPEN: Readonly<Record<string, OpenEntities>> = {
  'process instances': {
    entity: PROCESS_INSTANCES,
    isOpen: () => RUNNING,
    inState: (state) =>
      entriesOf(state.elementInstances)
        .filter(([, { value }]) => value.bpmnElementType === 'PROCESS')
        .map(([key]) => ({
          processInstanceKey: keyToText(key),
          state: state.suspensions.has(key) ? 'SUSPENDED' : 'ACTIVE',
          ...definitionOf(state, key),
        })),
  },
  'element instances': {
    entity: ELEMENT_INSTANCES,
    isOpen: () => ({ state: 'ACTIVE' }),
    inState: (state) =>
      entriesOf(state.elementInstances)
        .filter(([, { value }]) => value.bpmnElementType !== 'PROCESS')
        .map(([key, { value }]) => ({
          elementInstanceKey: keyToText(key),
          elementInstanceScopeKey: keyToText(value.flowScopeKey),
          elementId: value.elementId,
          ...definitionOf(state, value.processInstanceKey),
        })),
  },
  variables: {
    entity: VARIABLES,
    isOpen: (history) => ({
      scopeKey: {
        $in: scopesOf(history).flatMap(({ key, state }) => (state === 'ACTIVE' ? [keyToText(key)] : [])),
      },
    }),
    inState: (state) =>
      entriesOf(state.variables)
        .filter(([, { scopeKey }]) => state.elementInstances.has(scopeKey))
        .map(([, { key, name, value }]) => ({ variableKey: keyToText(key), name, whole: { value } })),
  },
  jobs: {
    entity: JOBS,
    isOpen: () => ({ endTime: { $exists: false } }),
    inState: (state) =>
      entriesOf(state.jobs).map(([key, job]) => ({
        jobKey: keyToText(key),
        type: job.value.type,
        retries: job.value.retries,
        phase: job.backingOff ? 'WAITING' : JOB_PHASES[job.state],
        ...definitionOf(state, job.value.processInstanceKey),
      })),
  },
  incidents: {
    entity: INCIDENTS,
    isOpen: () => ({ state: 'ACTIVE' }),
    inState: (state) =>
      entriesOf(state.incidents).map(([key, { value }]) => ({
        incidentKey: keyToText(key),
        ...definitionOf(state, value.processInstanceKey),
      })),
  },
  'user tasks': {
    entity: USER_TASKS,
    isOpen: () => ({ completionDate: { $exists: false } }),
    inState: (state) => [
      ...entriesOf(state.userTasks.native).map(([key, { value, ...task }]) => ({
        userTaskKey: keyToText(key),
        state: task.state,
        ...(task.state === 'CREATED' && { assignee: value.assignee || null, priority: value.priority }),
        ...definitionOf(state, value.processInstanceKey),
      })),
      ...entriesOf(state.jobs)
        .filter(([, { value }]) => value.type === 'io.camunda.zeebe:userTask')
        .map(([key]) => ({ userTaskKey: keyToText(key) })),
    ],
  },
  'message subscriptions': {
    entity: MESSAGE_SUBSCRIPTIONS,
    isOpen: () => ({ isOpen: true }),
    inState: (state) =>
      [
        ...entriesOf(state.processMessageSubscriptions.table).filter(([, each]) => each.state !== 'CLOSING'),
        ...entriesOf(state.messageStartEventSubscriptions.table),
      ].map(([key, { value }]) => ({
        messageSubscriptionKey: keyToText(key),
        messageName: value.messageName,
      })),
  },
};

export function entriesOf<Value>(table: {
  entries(): Iterable<readonly [number, Value]>;
}): readonly (readonly [Key, Value])[] {
  return [...table.entries()].flatMap(([key, value]) => (isKey(key) ? [[key, value] as const] : []));
}

/** Returns the current definition of a process instance, to which all of its open entities must belong. */
function definitionOf(state: EngineState, processInstanceKey: Key): Item {
  const key = state.elementInstances.get(processInstanceKey)?.value.processDefinitionKey;
  return { processDefinitionKey: key === undefined ? null : keyToText(key) };
}

/** Compares the expected open entities with the engine's state, and throws a `Violation` if they differ. */
export function checkEngineState({ product, history }: Inspection): void {
  const states = product.partitionIds.map((partitionId) => product.stateOf(partitionId));
  for (const [name, { entity, isOpen, inState }] of Object.entries(OPEN)) {
    const open = matching(itemsOf(entity, history), isOpen(history), entity);
    expectItems({ operation: `the engine's state of ${name}` }, states.flatMap(inState), open, entity.id);
  }
}
