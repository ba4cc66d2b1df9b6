/** Reconstructs the command that caused an input event (see recorded-batches.ts), with the keys of the replay. */
import {
  documentFromEntries,
  EMPTY_DOCUMENT,
  moveInstruction,
  NO_KEY,
  VALUE_TYPES,
  type AnyRecord,
  type JsonDocument,
  type JsonText,
  type Key,
  type RecordOf,
  type ValueOf,
} from '@grevy/protocol';

import { draft, type Draft, type ReplayEngine, type Start } from './replay-engine.js';
import type { SourceFacts } from './source-facts.js';
import type { UsedDefinitions } from './used-definitions.js';

export interface InputContext {
  /** All recorded events of the instance, in log order. */
  readonly events: readonly AnyRecord[];
  readonly engine: ReplayEngine;
  readonly definitions: UsedDefinitions;
  readonly facts: SourceFacts;
  /**
   * Translates a recorded key into the replay's key.
   * @throws NotRepeatable if the records lack the event that created the key
   */
  ownKey(recordedKey: Key): Key;
}

export function startOf(start: RecordOf<'PROCESS_INSTANCE'>, { events, definitions }: InputContext): Start {
  const { key, value } = start;
  const { processDefinitionKey } = value;
  const creation = events.find((event) => event.valueType === 'PROCESS_INSTANCE_CREATION');
  const startEvent = events.find(
    (event) =>
      event.valueType === 'PROCESS_INSTANCE' &&
      event.value.flowScopeKey === key &&
      event.value.bpmnElementType === 'START_EVENT',
  );
  const model = definitions.modelOf(processDefinitionKey);
  // If the instance never got past its start listeners, the records name no start event, so the none start event or the first one
  // is assumed.
  const targetElementId =
    startEvent?.valueType === 'PROCESS_INSTANCE'
      ? idAtStart(startEvent, events)
      : (model?.noneStartEvent ?? model?.startEvents[0])?.id;
  if (
    creation === undefined &&
    targetElementId !== undefined &&
    targetElementId !== model?.noneStartEvent?.id
  ) {
    // A message, signal or condition has started the instance. Its variables are reconstructed from the first local variables
    // that were written to the start event.
    const receiver = startEvent ?? start;
    const variables = documentOf(
      writesBehind(events, receiver).filter(({ scopeKey }) => scopeKey === receiver.key),
    );
    return { startEventId: targetElementId, variables };
  }
  const initial = events.flatMap((event) =>
    event.valueType === 'VARIABLE' && event.position < start.position ? [event.value] : [],
  );
  const given = creation?.value ?? {
    variables: documentOf(initial),
    tags: value.tags,
    businessId: value.businessId,
  };
  // If a start instruction targets a joining gateway, the record holds the id of an incoming sequence flow. Convert it back to
  // the gateway's id (spec 10 §3.3).
  const startInstructions = (creation?.value.startInstructions ?? []).map(({ elementId }) => {
    const element = model?.elementsById.get(elementId);
    return { elementId: element?.elementType === 'SEQUENCE_FLOW' ? element.target.id : elementId };
  });
  return { creation: { ...given, startInstructions }, sender: creation?.sender };
}

/**
 * Returns the ID that the start event had when the instance started. The record may show another ID, if the instance was migrated
 * while its start listeners ran.
 */
function idAtStart(
  { position, value: element }: RecordOf<'PROCESS_INSTANCE'>,
  events: readonly AnyRecord[],
): string {
  return events
    .filter((event) => event.valueType === 'PROCESS_INSTANCE_MIGRATION')
    .filter((migration) => migration.position < position)
    .reduceRight(
      (id, { value }) =>
        value.mappingInstructions.find((each) => each.targetElementId === id)?.sourceElementId ?? id,
      element.elementId,
    );
}

/** Returns the command that reproduces an input, or undefined if the replay needs no command for it. */
export function commandOf(input: AnyRecord, context: InputContext): Draft | undefined {
  const { ownKey, engine } = context;
  switch (input.valueType) {
    case 'JOB':
      return jobCommand(input, context);
    case 'USER_TASK':
      return draft('USER_TASK', USER_TASK_COMMANDS[input.intent] ?? 'UPDATE', ownKey(input.key), input.value);
    case 'INCIDENT': {
      // If an operator has completed the failed job, that completion resolves the incident, so it needs no command of its own.
      const job = findBehind(context.events, input, ({ key }) => key === input.value.jobKey);
      const isEffect = job?.intent === 'COMPLETED' && job.sourceRecordPosition === input.sourceRecordPosition;
      return isEffect ? undefined : draft('INCIDENT', 'RESOLVE', ownKey(input.key), {});
    }
    case 'VARIABLE_DOCUMENT':
      return draft('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, {
        ...input.value,
        scopeKey: ownKey(input.value.scopeKey),
      });
    case 'TIMER':
      return timerCommand(input, context);
    case 'SIGNAL':
      return draft('SIGNAL', 'BROADCAST', NO_KEY, input.value);
    case 'PROCESS_MESSAGE_SUBSCRIPTION': {
      const { messageName, messageKey, variables } = input.value;
      const elementInstanceKey = ownKey(input.value.elementInstanceKey);
      const own = engine.state.processMessageSubscriptions.find(elementInstanceKey, messageName)?.value;
      const subscription = own ?? { ...input.value, elementInstanceKey, subscriptionPartitionId: 1 };
      return draft(input.valueType, 'CORRELATE', NO_KEY, { ...subscription, messageKey, variables });
    }
    case 'AD_HOC_SUB_PROCESS_INSTRUCTION': {
      const key = ownKey(input.value.adHocSubProcessInstanceKey);
      return draft(input.valueType, 'ACTIVATE', key, { ...input.value, adHocSubProcessInstanceKey: key });
    }
    case 'PROCESS_INSTANCE_MODIFICATION':
      return draft(
        input.valueType,
        'MODIFY',
        ownKey(input.value.processInstanceKey),
        modificationOf(input.value, context),
      );
    case 'PROCESS_INSTANCE_MIGRATION': {
      const key = ownKey(input.value.processInstanceKey);
      return draft(input.valueType, 'MIGRATE', key, { ...input.value, processInstanceKey: key });
    }
    case 'PROCESS_INSTANCE_SUSPENSION':
      // The command does not ask to include called instances, because each of them has its own recorded suspension or resumption,
      // which is replayed separately.
      return draft(
        input.valueType,
        input.intent === 'SUSPENDED' ? 'SUSPEND' : 'RESUME',
        ownKey(input.value.processInstanceKey),
        {},
      );
    case 'PROCESS_INSTANCE_BUSINESS_ID': {
      const { businessId, processInstanceKey } = input.value;
      const key = ownKey(processInstanceKey);
      return engine.state.businessIdOf(key) === businessId
        ? undefined
        : draft(input.valueType, 'ASSIGN', key, { businessId });
    }
    case 'PROCESS_INSTANCE': {
      // The recorded termination may have been caused by a runtime instruction and not by a cancellation. In that case the
      // replay's engine has already queued the termination, so no CANCEL command is needed.
      const key = ownKey(input.key);
      return engine.isWaiting('TERMINATE_ELEMENT', key)
        ? undefined
        : draft(input.valueType, 'CANCEL', key, {});
    }
    default:
      return undefined;
  }
}

const USER_TASK_COMMANDS: Partial<Record<string, 'COMPLETE' | 'ASSIGN' | 'CLAIM'>> = {
  COMPLETING: 'COMPLETE',
  ASSIGNING: 'ASSIGN',
  ASSIGNED: 'ASSIGN',
  CLAIMING: 'CLAIM',
};

function jobCommand(job: RecordOf<'JOB'>, context: InputContext): Draft | undefined {
  const { retries, errorCode, errorMessage, variables, result } = job.value;
  const key = context.ownKey(job.key);
  if (job.intent === 'COMPLETED') {
    return draft('JOB', 'COMPLETE', key, {
      variables: context.facts.hasJobVariables ? variables : resultOf(job, context),
      result,
      // Records do not show whether an operator has completed the job. Only an operator's command also completes a failed job.
      ignoresLease: true,
    });
  }
  // The retry backoff is omitted, so that the job is available whenever the records show it being activated again.
  if (job.intent === 'FAILED') return draft('JOB', 'FAIL', key, { retries, errorMessage, variables });
  if (job.intent === 'ERROR_THROWN')
    return draft('JOB', 'THROW_ERROR', key, { errorCode, errorMessage, variables });
  if (job.intent === 'CANCELED' && job.value.jobKind === 'BPMN_ELEMENT')
    return draft('JOB', 'CANCEL', key, {});
  // This recorded batch begins with the cancellation of a listener's job. The command that causes this is a second request to
  // cancel the process instance (ADR 221).
  if (job.intent === 'CANCELED')
    return draft('PROCESS_INSTANCE', 'CANCEL', context.ownKey(job.value.processInstanceKey), {
      skipsListeners: hasSkippedListeners(job, context),
    });
  return retries > 0 ? draft('JOB', 'UPDATE_RETRIES', key, { retries }) : undefined;
}

/**
 * Infers whether a cancellation had the option `skipListeners`, which records do not show. Only with that option does a
 * cancellation cancel a listener's job that has no incident, or end the instance in the same batch.
 */
function hasSkippedListeners(job: RecordOf<'JOB'>, { events }: InputContext): boolean {
  const batch = events.filter((event) => event.sourceRecordPosition === job.sourceRecordPosition);
  const hadIncident = batch.some((event) => event.valueType === 'INCIDENT' && event.value.jobKey === job.key);
  return (
    !hadIncident ||
    batch.some(({ key, intent }) => key === job.value.processInstanceKey && intent === 'ELEMENT_TERMINATED')
  );
}

/** Reconstructs a job's result from the variable writes that its completion caused, for records that omit the job's variables. */
function resultOf(job: RecordOf<'JOB'>, { events, definitions, engine, ownKey }: InputContext): JsonDocument {
  const { elementInstanceKey, jobKind } = job.value;
  if (jobKind === 'TASK_LISTENER') return EMPTY_DOCUMENT;
  const isOwn = (event: AnyRecord): boolean =>
    event.key === elementInstanceKey && event.intent === 'ELEMENT_COMPLETING';
  const merge = jobKind === 'BPMN_ELEMENT' ? findBehind(events, job, isOwn) : job;
  const element = definitions.activityAt(job.value);
  const isMapped =
    jobKind === 'BPMN_ELEMENT' &&
    element !== undefined &&
    'outputMappings' in element &&
    element.outputMappings !== undefined;
  const isCollection = (scopeKey: Key): boolean =>
    engine.state.elementInstances.get(ownKey(scopeKey))?.value.bpmnElementType === 'MULTI_INSTANCE_BODY';
  const writes = merge === undefined ? [] : writesBehind(events, merge);
  return documentOf(
    writes.filter(({ scopeKey }) => (isMapped ? scopeKey === elementInstanceKey : !isCollection(scopeKey))),
  );
}

function timerCommand(timer: RecordOf<'TIMER'>, { events, ownKey }: InputContext): Draft {
  const { intent, timestamp, value } = timer;
  const key = ownKey(timer.key);
  if (intent === 'TRIGGERED')
    return draft('TIMER', timestamp < value.dueDate ? 'FIRE' : 'TRIGGER', key, value);
  const next = findBehind(events, timer, () => true);
  const isMoved = next?.valueType === 'TIMER' && next.sourceRecordPosition === timer.sourceRecordPosition;
  return isMoved ? draft('TIMER', 'RESCHEDULE', key, next.value) : draft('TIMER', 'CANCEL', key, value);
}

/**
 * Reconstructs a modification command from its MODIFIED event. The event lists the command's own instructions first, followed by
 * the activations and terminations that the engine derived from its moves.
 */
function modificationOf(
  modified: ValueOf<'PROCESS_INSTANCE_MODIFICATION'>,
  { ownKey, engine }: InputContext,
): ValueOf<'PROCESS_INSTANCE_MODIFICATION'> {
  const own = (key: Key): Key => (key > 0 ? ownKey(key) : NO_KEY);
  const processInstanceKey = own(modified.processInstanceKey);
  const { elementInstances } = engine.state;
  const instance = elementInstances.get(processInstanceKey);
  const model = instance && engine.state.processModel(instance.value.processDefinitionKey);
  // Record format 8.3 shows a token's move only as a termination plus an activation. Replaying these two has the same effect,
  // unless the target is a joining gateway. So only moves to such a gateway are reconstructed.
  const movesOntoJoins = modified.activateInstructions.flatMap((instruction, index, { length }) => {
    const flow = model?.elementsById.get(instruction.elementId);
    const sourceElementInstanceKey = modified.terminateInstructions.at(index - length)?.elementInstanceKey;
    return flow?.elementType !== 'SEQUENCE_FLOW' || sourceElementInstanceKey === undefined
      ? []
      : moveInstruction.create({ ...instruction, sourceElementInstanceKey, targetElementId: flow.target.id });
  });
  const moves = modified.moveInstructions.length > 0 ? modified.moveInstructions : movesOntoJoins;
  const moveInstructions = moves.map((move) => ({
    ...move,
    sourceElementInstanceKey: own(move.sourceElementInstanceKey),
    ancestorScopeKey: own(move.ancestorScopeKey),
  }));
  const terminated = modified.terminateInstructions.map((each) => ({
    ...each,
    elementInstanceKey: own(each.elementInstanceKey),
  }));
  const terminateInstructions = terminated.filter(({ elementInstanceKey: key }) => {
    const elementId = elementInstances.get(key)?.value.elementId;
    return !moveInstructions.some(
      (move) => move.sourceElementInstanceKey === key || move.sourceElementId === elementId,
    );
  });
  const activateInstructions = modified.activateInstructions.map((instruction) => {
    // If a modification moves a token to a joining gateway, the record lists an incoming sequence flow instead (spec 30 §9.1).
    // The replayed command must name the gateway.
    const element = model?.elementsById.get(instruction.elementId);
    const elementId = element?.elementType === 'SEQUENCE_FLOW' ? element.target.id : instruction.elementId;
    return {
      ...instruction,
      elementId,
      ancestorScopeKey: own(instruction.ancestorScopeKey),
      ancestorScopeKeys: [],
    };
  });
  for (let moved = terminated.length - terminateInstructions.length; moved > 0; moved--) {
    const last = activateInstructions.findLastIndex(({ elementId }) =>
      moves.some(({ targetElementId }) => targetElementId === elementId),
    );
    if (last >= 0) activateInstructions.splice(last, 1);
  }
  const instructions = { terminateInstructions, activateInstructions, moveInstructions };
  return VALUE_TYPES.PROCESS_INSTANCE_MODIFICATION.value.create({ processInstanceKey, ...instructions });
}

/** Returns the variable writes that directly follow an event. The element's own ELEMENT_ACTIVATED may lie in between. */
function writesBehind(events: readonly AnyRecord[], event: AnyRecord): readonly ValueOf<'VARIABLE'>[] {
  const writes: ValueOf<'VARIABLE'>[] = [];
  findBehind(events, event, (next) => {
    if (next.valueType === 'VARIABLE') writes.push(next.value);
    return next.valueType !== 'VARIABLE' && !(next.key === event.key && next.intent === 'ELEMENT_ACTIVATED');
  });
  return writes;
}

function findBehind(
  events: readonly AnyRecord[],
  { position }: AnyRecord,
  matches: (event: AnyRecord) => boolean,
): AnyRecord | undefined {
  let index = 0;
  for (let high = events.length; index < high;) {
    const middle = (index + high) >>> 1;
    if ((events[middle]?.position ?? Infinity) <= position) index = middle + 1;
    else high = middle;
  }
  for (let event = events[index]; event !== undefined; event = events[++index])
    if (matches(event)) return event;
  return undefined;
}

/** Builds a variable document from the first value that was written for each name. */
function documentOf(writes: readonly ValueOf<'VARIABLE'>[]): JsonDocument {
  const values = new Map<string, JsonText>();
  for (const { name, value } of writes) if (!values.has(name)) values.set(name, value);
  return documentFromEntries(values);
}
