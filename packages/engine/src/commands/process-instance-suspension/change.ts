/** PROCESS_INSTANCE_SUSPENSION SUSPEND and RESUME: a client stops a process instance, or lets it go on (spec 36 §2, ADR 221). */
import { type Key, keyToText } from '@grevy/protocol';
import { beginCatchUp } from '../../behaviours/instances/catch-up.js';
import { evaluateConditions, areConditionsSuspended } from '../../behaviours/events/conditions.js';
import { changeOf, requestRelease, type SuspensionRequest } from '../../behaviours/instances/suspension.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { findProcessInstance } from '../../permissions/find-process-instance.js';
import { guarded, onProcess } from '../../permissions/guarded.js';
import { type ElementInstance, isTerminating } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import { elementsWithin } from '../../state/suspended-elements.js';
import type { CommandHandler } from '../handler.js';

type Handler = CommandHandler<'PROCESS_INSTANCE_SUSPENSION'>;

export interface SuspensionChange {
  readonly verb: string;
  readonly event: 'SUSPENDED' | 'RESUMED';
  readonly continuation: 'CONTINUE_SUSPENDING' | 'CONTINUE_RESUMING';
  /** Returns the reason why the instance cannot be suspended or resumed, or undefined if it can. */
  obstacle(state: EngineState, instance: ElementInstance): string | undefined;
  write(processing: Processing, instance: ElementInstance, request: SuspensionRequest): void;
}

export const SUSPENDING: SuspensionChange = {
  verb: 'suspend',
  event: 'SUSPENDED',
  continuation: 'CONTINUE_SUSPENDING',
  obstacle(state, instance) {
    if (state.suspensions.has(instance.key)) return 'it is already suspended';
    if (state.bannedInstances.has(instance.key)) return 'it is banned';
    return isTerminating(instance) ? 'it is being terminated' : undefined;
  },
  write: (processing, { key, value }, request) =>
    processing.event('PROCESS_INSTANCE_SUSPENSION', 'SUSPENDED', key, changeOf(value, request)),
};

export const RESUMING: SuspensionChange = {
  verb: 'resume',
  event: 'RESUMED',
  continuation: 'CONTINUE_RESUMING',
  obstacle(state, { key }) {
    if (state.isBanned(key)) return 'it is banned';
    if (state.suspensions.repairs.has(key)) return 'its migration or modification has not finished';
    return state.suspensions.has(key) ? undefined : 'it is not suspended';
  },
  write: resume,
};

export const suspendInstance = changeHandler(SUSPENDING);
export const resumeInstance = changeHandler(RESUMING);
export const continueSuspending = continuationHandler(SUSPENDING);
export const continueResuming = continuationHandler(RESUMING);

interface Subject {
  readonly instance: ElementInstance;
  readonly changed: readonly ElementInstance[];
}

function changeHandler(change: SuspensionChange): Handler {
  const expected = (key: Key) =>
    `Expected to ${change.verb} a process instance with key '${keyToText(key)}', but`;
  return guarded<'PROCESS_INSTANCE_SUSPENSION', Subject>({
    find(processing, { key, value }) {
      const instance = findProcessInstance(processing, key);
      if (instance === undefined) return notFound(`${expected(key)} no such process was found`);
      return {
        instance,
        changed: changedInstances(processing.state, change, key, value.includesCalledInstances),
      };
    },
    needs: ({ instance, changed }) =>
      [instance, ...changed].map(({ value }) => onProcess('SUSPEND_PROCESS_INSTANCE', value)),
    process(processing, { instance, changed }, { value: { includesCalledInstances }, sender }) {
      const obstacle = change.obstacle(processing.state, instance);
      if (obstacle !== undefined && changed.length === 0)
        return processing.rejectWith(new Rejection('INVALID_STATE', `${expected(instance.key)} ${obstacle}`));
      const request = { actor: sender?.name ?? '', includesCalledInstances };
      writeChanges(processing, change, instance, changed, request);
      processing.respond(
        'PROCESS_INSTANCE_SUSPENSION',
        change.event,
        instance.key,
        changeOf(instance.value, request),
      );
    },
  });
}

function continuationHandler(change: SuspensionChange): Handler {
  return {
    process(processing, { key, value }) {
      const { state } = processing;
      const instance = state.elementInstances.get(key);
      if (instance !== undefined)
        writeChanges(processing, change, instance, changedInstances(state, change, key, true), value);
    },
  };
}

/** Returns the instances to suspend or resume, callers first. All instances of a call hierarchy are on this partition. */
export function changedInstances(
  state: EngineState,
  change: SuspensionChange,
  processInstanceKey: Key,
  includesCalledInstances: boolean,
): readonly ElementInstance[] {
  const instances = [state.instanceOf(processInstanceKey)];
  for (const caller of includesCalledInstances ? instances : []) {
    for (const { calledChildInstanceKey } of elementsWithin(state, caller.key)) {
      const called = state.elementInstances.get(calledChildInstanceKey);
      if (called !== undefined) instances.push(called);
    }
  }
  return instances.filter((instance) => change.obstacle(state, instance) === undefined);
}

/**
 * Suspends or resumes instances until the batch of records is half full. The other half is left for the records that these
 * changes cause. A follow-up command handles the remaining instances.
 */
function writeChanges(
  processing: Processing,
  change: SuspensionChange,
  top: ElementInstance,
  instances: readonly ElementInstance[],
  request: SuspensionRequest,
): void {
  const { batch, environment } = processing;
  for (const [index, instance] of instances.entries()) {
    if (index > 0 && !batch.hasCapacityFor(environment.limits.maxBatchBytes / 2)) {
      const rest = changeOf(top.value, request);
      return processing.followUpInNextBatch(
        'PROCESS_INSTANCE_SUSPENSION',
        change.continuation,
        top.key,
        rest,
      );
    }
    change.write(processing, instance, request);
  }
}

function resume(processing: Processing, { key, value }: ElementInstance, request: SuspensionRequest): void {
  const { state } = processing;
  const { changedConditionKeys } = state.suspensions.table.getOrThrow(key);
  processing.event('PROCESS_INSTANCE_SUSPENSION', 'RESUMED', key, changeOf(value, request));
  beginCatchUp(processing, key);
  const dueDate = state.timers.dueDates.earliest;
  if (dueDate !== undefined) processing.afterCommit({ kind: 'due-date', dueDate });
  requestRelease(processing, key);
  if (areConditionsSuspended(state, key)) return;
  const changed = changedConditionKeys.flatMap(
    (each) => state.conditionalSubscriptions.table.get(each) ?? [],
  );
  evaluateConditions(processing, key, changed);
}
