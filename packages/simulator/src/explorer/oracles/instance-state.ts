/**
 * Checks the invariants of the state of running instances whenever the engine is idle, and that ended instances leave no state
 * behind.
 */
import type { Key } from '@grevy/protocol';
import { rowsOf, type TableOf } from '../engine-rows.js';
import { Violation } from '../oracle.js';
import type { Product } from '../product.js';

/**
 * Matches the tables that may have rows while no instance is running. Every other table, including any new one, must then be
 * empty.
 */
const LASTING_TABLES = new RegExp(
  `^(${[
    '(process|decision|form|resource|tagged)-(definitions|requirements|requirements-versions|versions)',
    'decisions|forms|resources|deleted-resources',
    // These tables may be non-empty after all instances have ended, because they also hold the rows of start events. A separate
    // check finds rows in them that ended instances have left behind.
    'message-start-event-subscriptions|(signal|conditional)-subscriptions|timers|paused-schedules',
    'messages|idempotency-keys|ended-.*|batch-operations|history-deletion.*|cluster-variables.*|global-listeners',
    'job-(policies.*|queues|permit-.*)',
    'identity-.*|initial-entries|group-names.*|sign-outs|webhook-claims',
    'clock|compaction-point|feature-level|import-status|lowest-key|scaling|inbox|outbox-.*|pending-distributions',
  ].join('|')})$`,
);

/** An entity that exists only as long as an element instance does. */
interface Owned {
  readonly kind: string;
  readonly key: Key;
  readonly ownerKey: Key;
}

/**
 * Returns the entities that element instances wait for, such as jobs and timers. The entities of start events are omitted,
 * because they have no owner.
 */
export function waitStatesOf(product: Product): readonly Owned[] {
  const owned = (kind: string, tableOf: TableOf<{ readonly value: { readonly elementInstanceKey: Key } }>) =>
    rowsOf(product, tableOf).map(({ key, value }) => ({ kind, key, ownerKey: value.elementInstanceKey }));
  return [
    ...owned('job', (state) => state.jobs),
    ...owned('user task', (state) => state.userTasks.native),
    ...owned('incident', (state) => state.incidents),
    ...owned('timer', (state) => state.timers.table),
    ...owned('message subscription', (state) => state.messageSubscriptions.table),
    ...owned('process message subscription', (state) => state.processMessageSubscriptions.table),
    ...owned('conditional subscription', (state) => state.conditionalSubscriptions.table),
    ...rowsOf(product, (state) => state.signalSubscriptions.table).map(({ key, value }) => ({
      kind: 'signal subscription',
      key,
      ownerKey: value.catchEventInstanceKey,
    })),
    ...rowsOf(product, (state) => state.elementInstances).map(({ key, value }) =>
      value.bpmnElementType === 'PROCESS'
        ? { kind: 'called instance', key, ownerKey: value.parentElementInstanceKey }
        : { kind: 'element instance', key, ownerKey: value.flowScopeKey },
    ),
  ].filter(({ ownerKey }) => ownerKey > 0);
}

export function checkOwners(product: Product): void {
  const keys = new Set(rowsOf(product, (state) => state.elementInstances).map(({ key }) => key));
  const orphan = waitStatesOf(product).find(({ ownerKey }) => !keys.has(ownerKey));
  if (orphan === undefined) return;
  const rule = `dead ends: no ${orphan.kind} outlives its element instance`;
  throw new Violation(rule, `${orphan.key} belongs to ${orphan.ownerKey}`);
}

/** Checks that every element instance waits for something. Otherwise it would be stuck forever without an incident. */
export function checkWaitStates(product: Product): void {
  const owners = new Set(waitStatesOf(product).map(({ ownerKey }) => ownerKey));
  const instances = rowsOf(product, (state) => state.elementInstances);
  // A compensation throw event waits for its handlers.
  for (const { value } of rowsOf(product, (state) => state.compensationSubscriptions.table)) {
    if (instances.some(({ key }) => key === value.compensationHandlerInstanceKey))
      owners.add(value.throwEventInstanceKey);
  }
  const midStep = instancesWithDeferredSteps(product);
  for (const { key, state, value, takenSequenceFlows } of instances) {
    if (midStep.includes(value.processInstanceKey)) continue;
    const waitsAtJoin = takenSequenceFlows.length > 0;
    const waitsForActivation = value.bpmnElementType === 'AD_HOC_SUB_PROCESS';
    if (owners.has(key) || (state === 'ELEMENT_ACTIVATED' && (waitsAtJoin || waitsForActivation))) continue;
    const rule = `dead ends: a ${value.bpmnElementType} in the state ${state} waits for something`;
    throw new Violation(rule, `${value.elementId} (${key}) does not`);
  }
}

/**
 * Returns the process instances that may rest in the middle of a transition, because one of their commands has been deferred. A
 * suspension or an incident in their call hierarchy can cause that.
 */
export function instancesWithDeferredSteps(product: Product): readonly Key[] {
  const keepers = product.partitionIds.flatMap((id) => {
    const state = product.stateOf(id);
    const withIncident = [...state.incidents.entries()].map(([, { value }]) => value.processInstanceKey);
    const suspended = [...state.suspensions.table.entries()].map(([key]) => key);
    return [...suspended, ...withIncident, ...withIncident.map((key) => state.rootOf(key))];
  });
  return rowsOf(product, (state) => state.suspensions.deferredCommands)
    .filter(({ processInstanceKey }) => keepers.includes(processInstanceKey))
    .map(({ processInstanceKey, commandValue }) =>
      commandValue === null || commandValue.type === 'SIGNAL'
        ? processInstanceKey
        : commandValue.value.processInstanceKey,
    );
}

/**
 * A message that starts an instance locks its correlation key for that process. This checks that each lock belongs to the process
 * in which its instance runs. A misplaced lock would allow a second instance of one process, and block the other process.
 */
export function checkStartLocks(product: Product): void {
  const instances = rowsOf(product, (state) => state.elementInstances);
  for (const lock of rowsOf(product, (state) => state.messageStartEventSubscriptions.locks)) {
    const processId = instances.find(({ key }) => key === lock.processInstanceKey)?.value.bpmnProcessId;
    if (processId === lock.bpmnProcessId) continue;
    throw new Violation(
      'dead ends: the lock of a start message belongs to the process in which its instance runs',
      `${lock.processInstanceKey} runs in ${processId ?? 'no process'}, and locks '${lock.correlationKey}' in ${lock.bpmnProcessId}`,
    );
  }
}

/** Checks that no instance has left state behind. It must be called while no instance is running. */
export function checkNothingIsLeft(product: Product): void {
  for (const partitionId of product.partitionIds) {
    for (const [table, rows] of product.stateOf(partitionId).tables.dump()) {
      if (rows.size === 0 || LASTING_TABLES.test(table)) continue;
      const rule = `dead ends: the table ${table} is empty when all instances have ended`;
      throw new Violation(rule, `partition ${partitionId} has ${[...rows.keys()].join(', ')}`);
    }
  }
}
