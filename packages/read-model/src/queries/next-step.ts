/**
 * The query for the next step of a process instance: the point at which it or one of its called instances is waiting (ADR 316).
 * The result has only what the caller may read.
 */
import type { NextStep, NextStepRequest, UserTask, WholeVariable } from '@grevy/api';
import {
  type Access,
  BPMN_ELEMENT_TYPES,
  isPermittedAnywhere,
  type Permission,
  withAllPermissions,
} from '@grevy/protocol';
import { ENTITIES } from '../entities/entities.js';
import type { ProcessInstanceRow } from '../entities/process-instances/row.js';
import { effectiveIn } from '../entities/variables/fields.js';
import { isNotDropped } from '../entities/variables/row.js';
import { MAX_ITEMS_OF_STEP } from '../limits.js';
import type { Masking } from '../masking/masking.js';
import type { EntityKind } from '../query.js';
import { resultCounter } from '../result-size.js';
import { narrowedToProcessesWith } from '../search/permissions.js';
import { find } from '../search/search.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import { ACTIVE, COMPLETED, type UnknownOutcome } from '../storage/states.js';
import {
  INCIDENTS,
  isBehind,
  keysOf,
  OPEN_TASKS,
  type Pending,
  pendingOn,
  readableRows,
  runningKeysOf,
  TASKS,
  TREE,
  waitStatesOf,
} from './instance-tree.js';
import { maskEachEntry, type QueryDefinition } from './query-definition.js';
import { isVisible, keyOf, keyTextOf } from './result-rows.js';

export interface NextStepQuery {
  readonly request: NextStepRequest;
  /** The position that the replica must have reached in the instance's partition. Otherwise the result is `behind`. */
  readonly minPosition: number;
  readonly hasTimedOut: boolean;
}

export type NextStepResult =
  | { readonly kind: 'behind' | 'unknown' }
  /** The caller lacks a permission. That is READ_PROCESS_INSTANCE, unless `missing` names another. */
  | { readonly kind: 'forbidden'; readonly missing?: Permission }
  | Pending
  | {
      readonly kind: 'step';
      readonly step: Omit<NextStep, 'variables'>;
      /** The variables of the step. If two have the same name, the later one applies. */
      readonly variables: readonly WholeVariable[];
      readonly waitingInstanceKeys: readonly string[];
      /** Whether the engine seems to be still creating parallel tasks. */
      readonly mayGrow: boolean;
    };

export const NEXT_STEP: QueryDefinition<NextStepQuery, NextStepResult> = {
  permission: 'of-each-kind',
  run: nextStep,
  merge: (query, shards) => shards.askOwner(query.request.processInstanceKey, query),
  mask: maskStep,
};

const READ_TASKS = 'PROCESS_DEFINITION.READ_USER_TASK';

const ELEMENTS = `${TREE} SELECT e.key FROM tree
  CROSS JOIN elementInstances e INDEXED BY elementInstancesByScope ON e.instance = tree.key WHERE e.key > ?`;
const IS_NAMED =
  '(SELECT m.elementId FROM elements m WHERE m.id = element) IN (SELECT value FROM json_each(?))';
/**
 * The SQL condition for elements that are neither user tasks nor multi-instance bodies. A body has the same element ID as the
 * user task inside it, so the task would otherwise count as reached before it is created.
 */
const IS_NO_TASK = `e.type NOT IN (${BPMN_ELEMENT_TYPES.indexOf('USER_TASK')}, ${BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY')})`;
/**
 * SQL for finding a scope that still lacks some of its children. That happens while the engine creates many parallel tasks over
 * several batches.
 */
const CHILDREN = 'FROM elementInstances c INDEXED BY elementInstancesByScope WHERE c.instance';
const UNFILLED_SCOPE = `${TREE} SELECT e.key FROM tree
  CROSS JOIN elementInstances e INDEXED BY elementInstancesByScope ON e.instance = tree.key
  WHERE e.state = ${ACTIVE} AND e.incidents = 0 AND CASE e.type
    WHEN ${BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY')}
      THEN (SELECT count(*) < e.cardinality AND total(c.state = ${ACTIVE}) != 1 ${CHILDREN} = e.instance AND c.scope = e.key)
    WHEN ${BPMN_ELEMENT_TYPES.indexOf('SUB_PROCESS')}
      THEN NOT EXISTS (SELECT 1 ${CHILDREN} = e.instance AND c.scope = e.key AND c.state = ${ACTIVE})
    WHEN ${BPMN_ELEMENT_TYPES.indexOf('CALL_ACTIVITY')} THEN NOT EXISTS (SELECT 1 ${CHILDREN} = e.called AND c.state = ${ACTIVE})
    ELSE e.type = ${BPMN_ELEMENT_TYPES.indexOf('START_EVENT')} END LIMIT 1`;
const INSTANCE = `SELECT i.*, s.username FROM processInstances i
  LEFT JOIN instanceStarters s ON s.instance = i.key WHERE i.key = ?`;

type Scope = Pick<UserTask, 'processInstanceKey' | 'elementInstanceKey'>;
type InstanceRow = ProcessInstanceRow & UnknownOutcome & { readonly username: string | null };

function nextStep(
  database: Database,
  { request, minPosition, hasTimedOut }: NextStepQuery,
  access: Access,
): NextStepResult {
  const { processInstanceKey, elementIds, onlyNamed = false, afterKey = '', fetchVariables } = request;
  const key = keyOf(processInstanceKey);
  if (isBehind(database, key, minPosition)) return { kind: 'behind' };
  const instance = database.prepare<InstanceRow>(INSTANCE).get(key);
  if (instance === undefined || !isVisible(database, processInstanceKey, withAllPermissions(access)))
    return { kind: 'unknown' };

  const read = <Kind extends EntityKind>(kind: Kind, keys: string, ...parameters: readonly SqlValue[]) =>
    readableRows(database, kind, keys, [key, ...parameters], access);
  const isReader = isVisible(database, processInstanceKey, access);
  const readsTasks =
    isPermittedAnywhere(access.permissions, 'USER_TASK.READ') ||
    isVisible(database, processInstanceKey, narrowedToProcessesWith(access, READ_TASKS));
  // The user who started the instance may see its state even without the permission to read instances, provided that they may
  // read tasks. The task list shows them the same state anyway (ADR 205).
  const isRequester =
    readsTasks && access.sender?.kind === 'user' && access.sender.name === instance.username;
  const knowsState = isReader || isRequester;
  if (!knowsState && read('user-tasks', TASKS).length === 0) return { kind: 'forbidden' };
  const after = keyOf(afterKey);
  const ids = JSON.stringify(elementIds);
  const namedTasks = `${OPEN_TASKS} AND ${IS_NAMED}`;
  const userTasks = onlyNamed
    ? read('user-tasks', namedTasks, after, ids)
    : read('user-tasks', OPEN_TASKS, after);
  if (
    onlyNamed &&
    isReader &&
    !readsTasks &&
    userTasks.length === 0 &&
    keysOf(database, namedTasks, [key, after, ids]).length > 0
  )
    return { kind: 'forbidden', missing: READ_TASKS };
  const incidents = onlyNamed
    ? read('incidents', `${INCIDENTS} AND ${IS_NAMED}`, ids)
    : read('incidents', INCIDENTS);
  const namedElements = [ELEMENTS, IS_NAMED, ...(onlyNamed ? [IS_NO_TASK] : [])].join(' AND ');
  const elements = elementIds.length === 0 ? [] : read('element-instances', namedElements, after, ids);

  let status: NextStep['status'] = 'TIMEOUT';
  if (knowsState && instance.state !== ACTIVE) status = endOf(instance);
  else if (userTasks.length > 0) status = 'USER_TASK';
  else if (incidents.length > 0 || (knowsState && !onlyNamed && instance.incidents > 0)) status = 'INCIDENT';
  else if (elements.length > 0) status = 'ELEMENT';

  if (status === 'TIMEOUT' && !hasTimedOut) return pendingOn(database, key);
  const waitingInstanceKeys = status === 'TIMEOUT' ? runningKeysOf(database, key) : [];
  const waitingFor = waitStatesOf(database, waitingInstanceKeys, access);
  const step = {
    status,
    userTasks: userTasks.slice(0, MAX_ITEMS_OF_STEP),
    incidents: incidents.slice(0, MAX_ITEMS_OF_STEP),
    elements: elements
      .slice(0, MAX_ITEMS_OF_STEP)
      .map(({ elementId, elementInstanceKey, processInstanceKey }) => ({
        elementId,
        elementInstanceKey,
        processInstanceKey,
      })),
    waitingFor: waitingFor.slice(0, MAX_ITEMS_OF_STEP),
    hasMoreItems: [userTasks, incidents, elements, waitingFor].some(
      ({ length }) => length > MAX_ITEMS_OF_STEP,
    ),
  };
  const scopes = scopesOf(database, step, isReader ? [processInstanceKey] : []);
  const variables = variablesIn(database, scopes, fetchVariables, withAllPermissions(access));
  const mayGrow =
    status === 'USER_TASK' && !step.hasMoreItems && keysOf(database, UNFILLED_SCOPE, [key]).length > 0;
  return { kind: 'step', step, variables, waitingInstanceKeys, mayGrow };
}

/**
 * Returns the scopes whose variables a step includes; a later scope overrides an earlier one. A caller who may read a task may
 * also read its variables (spec 32 §4).
 */
function scopesOf(
  database: Database,
  { status, userTasks, incidents, elements }: Omit<NextStep, 'variables'>,
  readableRoot: readonly string[],
): readonly Scope[] {
  const scopeOf = (key: string): Scope => ({ processInstanceKey: key, elementInstanceKey: key });
  const root = readableRoot.map(scopeOf);
  const [first] = status === 'INCIDENT' ? incidents : status === 'ELEMENT' ? elements : [];
  if (first === undefined) return [...root, ...userTasks.slice(0, 1)];
  const owner = scopeOf(first.processInstanceKey);
  // If both scopes have a variable with the same name, the later scope in the list wins. A called instance that is still running
  // wins over the root instance. Once it has ended, its variables may be outdated, so the root wins.
  const isRunning =
    database.prepare<InstanceRow>(INSTANCE).get(keyOf(owner.processInstanceKey))?.state === ACTIVE;
  return isRunning ? [...root, owner] : [owner, ...root];
}

function endOf({ state, isOutcomeUnknown }: InstanceRow): NextStep['status'] {
  if (isOutcomeUnknown === 1) return 'ENDED';
  return state === COMPLETED ? 'COMPLETED' : 'TERMINATED';
}

function variablesIn(
  database: Database,
  scopes: readonly Scope[],
  names: readonly string[],
  access: Access,
): readonly WholeVariable[] {
  if (names.length === 0) return [];
  const keys = scopes.flatMap(({ processInstanceKey, elementInstanceKey }) => {
    const sql = `SELECT key FROM variables INDEXED BY variablesByInstance WHERE instance = ? AND ${effectiveIn(elementInstanceKey).sql}
      AND ${isNotDropped('variables')} AND name IN (SELECT n.id FROM json_each(?) wanted CROSS JOIN names n ON n.name = wanted.value)`;
    return keysOf(database, sql, [keyOf(processInstanceKey), JSON.stringify(names)]);
  });
  const count = resultCounter();
  return [...new Set(keys)].map(
    (key) => count(find(database, ENTITIES.variables, keyTextOf(key), access)) as WholeVariable,
  );
}

async function maskStep(
  result: NextStepResult,
  query: NextStepQuery,
  masking: Masking,
): Promise<NextStepResult> {
  if (result.kind !== 'step') return result;
  const { step, waitingInstanceKeys } = result;
  const [userTasks, incidents, variables, waitingFor] = await Promise.all([
    maskEachEntry(step.userTasks, query, masking),
    maskEachEntry(step.incidents, query, masking),
    maskEachEntry(result.variables, query, masking),
    masking.ofInstances(step.waitingFor, waitingInstanceKeys),
  ]);
  return { ...result, step: { ...step, userTasks, incidents, waitingFor }, variables };
}
