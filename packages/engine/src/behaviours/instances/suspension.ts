/** Defers the engine's own commands while a process instance is suspended, and releases them afterwards (spec 36 §2, ADR 221). */
import {
  type AnyRecord,
  type DeferredValueType,
  type InputOf,
  type Key,
  type ProcessInstanceSuspensionValue,
  type ProcessInstanceValue,
  VALUE_TYPES,
  type CommandIntentOf,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import { isSuspended } from '../../state/suspended-elements.js';
import { instanceOfTimer } from '../../state/timers.js';

/**
 * The value types of deferrable commands that belong to one process instance. A signal belongs to no instance, so
 * `signal-triggers.ts` defers it separately for each subscription.
 */
type OwnedValueType = Exclude<DeferredValueType, 'SIGNAL'>;

export type DeferredCommand = {
  [V in OwnedValueType]: Pick<
    Extract<AnyRecord, { readonly valueType: V }>,
    'valueType' | 'intent' | 'key' | 'value'
  >;
}[OwnedValueType];

/**
 * The engine's commands that are deferred during a suspension. Terminations and the acknowledgements of message subscriptions are
 * still processed. Commands of clients are rejected by permissions/suspended-instances.ts.
 */
const WAITS: { readonly [V in OwnedValueType]: readonly CommandIntentOf<V>[] } = {
  PROCESS_INSTANCE: ['ACTIVATE_ELEMENT', 'COMPLETE_ELEMENT', 'COMPLETE_EXECUTION_LISTENER'],
  PROCESS_INSTANCE_BATCH: ['ACTIVATE'],
  // A TRIGGER can still arrive if the scheduled check found the timer due just before the suspension.
  TIMER: ['TRIGGER'],
  CONDITIONAL_SUBSCRIPTION: ['TRIGGER', 'TRIGGER_BATCH'],
  COMPENSATION_SUBSCRIPTION: ['CONTINUE'],
  PROCESS_MESSAGE_SUBSCRIPTION: ['REOPEN'],
  JOB: ['APPLY_RESULT'],
};

/** Defers the command if its process instance is suspended, and returns whether it did. */
export function deferIfSuspended(processing: Processing, command: AnyRecord): boolean {
  if (processing.state.suspensions.isEmpty || !waitsForResumption(command)) return false;
  const processInstanceKey =
    command.valueType === 'TIMER' ? instanceOfTimer(command.value) : command.value.processInstanceKey;
  const elementInstanceKey = command.valueType === 'JOB' ? command.value.elementInstanceKey : command.key;
  if (!isSuspended(processing.state, { processInstanceKey, elementInstanceKey })) return false;
  defer(processing, command);
  return true;
}

function waitsForResumption(command: AnyRecord): command is AnyRecord & DeferredCommand {
  const waits: Readonly<Partial<Record<string, readonly string[]>>> = WAITS;
  return waits[command.valueType]?.includes(command.intent) === true;
}

export function isDeferrable(command: AnyRecord): command is AnyRecord & DeferredCommand {
  return command.valueType === 'JOB' ? waitsForResumption(command) : command.valueType in WAITS;
}

/**
 * Stores a command for later, and returns the key of its COMMAND_DEFERRED event.
 * @param processInstanceKey the instance that stores the command
 */
export function defer(
  processing: Processing,
  { valueType, intent, key, value }: DeferredCommand,
  processInstanceKey = value.processInstanceKey,
): Key {
  // TypeScript cannot infer that the value matches the value type.
  const commandValue = { type: valueType, value } as ProcessInstanceSuspensionValue['commandValue'];
  const deferred = suspensionValue({
    processInstanceKey,
    commandKey: key,
    commandIntent: intent,
    commandValue,
    deferredMs: processing.now,
  });
  return processing.newEvent('PROCESS_INSTANCE_SUSPENSION', 'COMMAND_DEFERRED', deferred);
}

/**
 * Whether a deferred command has to wait further, because its instance is suspended. A cancellation does not end the suspension,
 * but needs the kept results of its listeners.
 */
export function staysDeferred(
  state: EngineState,
  { processInstanceKey, commandValue }: ProcessInstanceSuspensionValue,
): boolean {
  return commandValue?.type === 'JOB'
    ? isSuspended(state, commandValue.value)
    : state.suspensions.has(processInstanceKey);
}

/**
 * Writes a deferred command to the log again.
 * @param key the key of its COMMAND_DEFERRED event
 */
export function releaseCommand(
  processing: Processing,
  key: Key,
  { processInstanceKey, commandKey, commandIntent, commandValue }: ProcessInstanceSuspensionValue,
): void {
  processing.event(
    'PROCESS_INSTANCE_SUSPENSION',
    'COMMAND_RELEASED',
    key,
    suspensionValue({ processInstanceKey }),
  );
  // The cast is safe: the record stores the intent of the deferred command as a plain string.
  const intent = commandIntent as CommandIntentOf<DeferredValueType>;
  if (commandValue !== null)
    processing.followUpInNextBatch(commandValue.type, intent, commandKey, commandValue.value);
}

/**
 * Records that the conditions of these subscriptions have to be evaluated when the instance is resumed. Each is evaluated once,
 * with the variables as they are at that time.
 */
export function deferConditions(processing: Processing, processInstanceKey: Key, keys: readonly Key[]): void {
  const known = new Set(
    processing.state.suspensions.table.getOrThrow(processInstanceKey).changedConditionKeys,
  );
  const subscriptionKeys = keys.filter((key) => !known.has(key));
  if (subscriptionKeys.length === 0) return;
  const value = suspensionValue({ processInstanceKey, subscriptionKeys });
  processing.event('PROCESS_INSTANCE_SUSPENSION', 'CONDITIONS_DEFERRED', processInstanceKey, value);
}

/** The actor who requested a suspension or resumption, and whether it includes called instances. */
export type SuspensionRequest = Pick<ProcessInstanceSuspensionValue, 'actor' | 'includesCalledInstances'>;

/** Builds the record value of a SUSPENDED or RESUMED event. */
export function changeOf(
  { processInstanceKey, processDefinitionKey, bpmnProcessId, tenantId }: ProcessInstanceValue,
  { actor, includesCalledInstances }: SuspensionRequest,
): ProcessInstanceSuspensionValue {
  return suspensionValue({
    processInstanceKey,
    processDefinitionKey,
    bpmnProcessId,
    tenantId,
    actor,
    includesCalledInstances,
  });
}

/** Suspends a called instance as it begins, if its caller was suspended together with all called instances. */
export function inheritSuspension(processing: Processing, process: ProcessInstanceValue): void {
  const { suspensions } = processing.state;
  const ofCaller = suspensions.isEmpty ? undefined : suspensions.table.get(process.parentProcessInstanceKey);
  if (ofCaller?.includesCalledInstances !== true) return;
  processing.event(
    'PROCESS_INSTANCE_SUSPENSION',
    'SUSPENDED',
    process.processInstanceKey,
    changeOf(process, ofCaller),
  );
}

/**
 * Releases the suspended jobs and deferred commands of an instance that has begun to terminate. Otherwise the termination might
 * never end. It could be waiting for the suspended job of a `canceling` listener, or for a command that was deferred because it
 * was too large.
 */
export function releaseListenersOfTermination(processing: Processing, processInstanceKey: Key): void {
  const { state } = processing;
  if (state.suspensions.has(processInstanceKey) || state.incidentOfElement(processInstanceKey) !== undefined)
    requestRelease(processing, processInstanceKey);
}

/** Writes the command RELEASE if the instance has suspended jobs or deferred commands, so that they continue. */
export function requestRelease(processing: Processing, processInstanceKey: Key): void {
  const { state } = processing;
  const [job] = state.suspendedJobs(processInstanceKey);
  const [command] = state.suspensions.commandsOf(processInstanceKey);
  if (job === undefined && (command === undefined || state.catchUps.missedEvents.has(command[0]))) return;
  processing.followUp(
    'PROCESS_INSTANCE_SUSPENSION',
    'RELEASE',
    processInstanceKey,
    suspensionValue({ processInstanceKey }),
  );
}

export function suspensionValue(
  fields: InputOf<'PROCESS_INSTANCE_SUSPENSION'>,
): ProcessInstanceSuspensionValue {
  return VALUE_TYPES.PROCESS_INSTANCE_SUSPENSION.value.create(fields);
}
