/**
 * Groups an instance's events into the batches in which they were written, and finds the inputs: the events that show what
 * reached the instance from outside. Only events are used, because exporters usually omit commands.
 */
import {
  KEPT_JOB_RESULTS,
  type AnyRecord,
  isSecretIncident,
  partitionOfKey,
  type Key,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';

export interface RecordedBatch {
  /**
   * The batch's events. If the engine wrote the event of a client's command after that command's effects, as for a migration,
   * that event is moved to the front.
   */
  readonly events: readonly [AnyRecord, ...AnyRecord[]];
  readonly inputs: ReadonlySet<AnyRecord>;
  /** Whether the recorded engine had processed all follow-up commands of the instance when this batch began. */
  readonly beginsAtRest: boolean;
}

const REPLAYED: ReadonlySet<ValueType> = new Set([
  'PROCESS_INSTANCE',
  'PROCESS_INSTANCE_CREATION',
  'PROCESS_INSTANCE_MODIFICATION',
  'PROCESS_INSTANCE_MIGRATION',
  'PROCESS_INSTANCE_SUSPENSION',
  'PROCESS_INSTANCE_BUSINESS_ID',
  'VARIABLE',
  'VARIABLE_DOCUMENT',
  'JOB',
  'USER_TASK',
  'INCIDENT',
  'TIMER',
  'PROCESS_MESSAGE_SUBSCRIPTION',
  'SIGNAL',
  'SIGNAL_SUBSCRIPTION',
  'DECISION_EVALUATION',
  'AD_HOC_SUB_PROCESS_INSTRUCTION',
]);

/** The events that a replay ignores. They are written in separate batches, and change nothing that a replay can observe. */
const WITHOUT_EFFECT: ReadonlySet<string> = new Set([
  ...[
    'TIMED_OUT',
    'TIMEOUT_UPDATED',
    'PRIORITY_UPDATED',
    'YIELDED',
    'RECURRED_AFTER_BACKOFF',
    ...KEPT_JOB_RESULTS,
  ].map((intent) => `JOB ${intent}`),
  ...['CREATED', 'DELETED'].map((intent) => `PROCESS_MESSAGE_SUBSCRIPTION ${intent}`),
  // Exporters do not receive VARIABLE DELETED. A replay does not need it, because an update precedes it and has already set the
  // value that expressions see.
  'VARIABLE DELETED',
]);

/** Whether the incident is raised when a worker activates a job, which never happens in a replay. */
function isOfActivation({ errorType, jobKey }: ValueOf<'INCIDENT'>): boolean {
  return jobKey > 0 && (errorType === 'MESSAGE_SIZE_EXCEEDED' || isSecretIncident(errorType));
}

/** Returns the part of a recorded event that a replay needs, or undefined if it needs none of it. */
export function neededForReplay(event: AnyRecord): AnyRecord | undefined {
  if (!REPLAYED.has(event.valueType) || WITHOUT_EFFECT.has(kindOf(event))) return undefined;
  // A start timer is skipped, because it belongs to the definition and not to the instance.
  if (event.valueType === 'TIMER' && event.value.elementInstanceKey < 0) return undefined;
  if (event.valueType === 'INCIDENT' && isOfActivation(event.value)) return undefined;
  return event.valueType === 'DECISION_EVALUATION'
    ? { ...event, value: { ...event.value, evaluatedDecisions: [] } }
    : event;
}

export function kindOf({ valueType, intent }: Pick<AnyRecord, 'valueType' | 'intent'>): string {
  return `${valueType} ${intent}`;
}

export function batchesOf(events: readonly AnyRecord[]): readonly RecordedBatch[] {
  const groups: [AnyRecord, ...AnyRecord[]][] = [];
  for (const event of events) {
    const last = groups.at(-1);
    if (last?.[0].sourceRecordPosition === event.sourceRecordPosition) last.push(event);
    else groups.push([event]);
  }
  const taskUpdates = new Set(
    events.filter((event) => kindOf(event) === 'VARIABLE_DOCUMENT UPDATING').map(({ key }) => key),
  );
  const jobKeys = new Set(events.filter(({ valueType }) => valueType === 'JOB').map(({ key }) => key));
  const batches: RecordedBatch[] = [];
  // The loop runs from the last batch to the first. `firstFollowUp` is the log position of the earliest follow-up command that
  // the batches seen so far have processed.
  let firstFollowUp = Infinity;
  for (const group of groups.toReversed()) {
    const last = group.filter((event) => isWrittenLast(event, group) && !taskUpdates.has(event.key));
    // For some commands, such as a migration, the engine writes the command's own event after its effects. A replay needs that
    // event first, so it is moved to the front. A correction writes one VARIABLE_DOCUMENT event per scope, and all of those are
    // moved.
    const late = last.filter((event, index) => index === 0 || event.valueType === 'VARIABLE_DOCUMENT');
    const [first = group[0], ...others] = new Set([...late, ...group]);
    const ordered = [first, ...others] as const;
    const inputs = inputsOf(ordered, late, jobKeys);
    if (!inputs.has(ordered[0])) firstFollowUp = group[0].sourceRecordPosition;
    batches.push({ events: ordered, inputs, beginsAtRest: firstFollowUp >= group[0].position });
  }
  return batches.reverse();
}

function isWrittenLast(event: AnyRecord, batch: readonly AnyRecord[]): boolean {
  switch (kindOf(event)) {
    case 'PROCESS_INSTANCE_MODIFICATION MODIFIED':
    case 'PROCESS_INSTANCE_MIGRATION MIGRATED':
    case 'VARIABLE_DOCUMENT UPDATED':
      return true;
    case 'AD_HOC_SUB_PROCESS_INSTRUCTION ACTIVATED':
      // If the batch has a job completion, that job's result has activated the ad-hoc elements. Replaying the completion produces
      // this event again, so the event is not replayed separately.
      return !batch.some((other) => kindOf(other) === 'JOB COMPLETED');
    case 'SIGNAL BROADCASTED':
      return partitionOfKey(event.key) !== event.partitionId;
    default:
      return false;
  }
}

/** The log events that a replay must always feed into the engine, because only a worker, a client or the clock causes them. */
const ALWAYS_INPUTS: ReadonlySet<string> = new Set([
  ...['COMPLETED', 'FAILED', 'ERROR_THROWN', 'RETRIES_UPDATED', 'UPDATED'].map((intent) => `JOB ${intent}`),
  ...['USER_TASK COMPLETING', 'USER_TASK CLAIMING', 'VARIABLE_DOCUMENT UPDATING'],
  ...['SUSPENSION SUSPENDED', 'SUSPENSION RESUMED', 'BUSINESS_ID ASSIGNED'].map(
    (kind) => `PROCESS_INSTANCE_${kind}`,
  ),
  ...['PROCESS_MESSAGE_SUBSCRIPTION CORRELATED', 'SIGNAL BROADCASTED', 'TIMER TRIGGERED'],
]);

/**
 * The log events that count as outside inputs, which a replay must repeat, only if they are first in their batch. Later in a
 * batch, they are an effect of another event.
 */
const LEADING_INPUTS: ReadonlySet<string> = new Set([
  'USER_TASK ASSIGNING',
  'USER_TASK UPDATING',
  'TIMER CANCELED',
  'JOB CANCELED',
]);

function inputsOf(
  events: readonly AnyRecord[],
  late: readonly AnyRecord[],
  jobKeys: ReadonlySet<Key>,
): ReadonlySet<AnyRecord> {
  const inputs = new Set<AnyRecord>();
  for (const [index, event] of events.entries()) {
    const isInput =
      late.includes(event) ||
      ALWAYS_INPUTS.has(kindOf(event)) ||
      // A job-based user task has no listeners, so a change writes only ASSIGNED or UPDATED. That event is then the input that a
      // replay must repeat.
      (jobKeys.has(event.key) && /^USER_TASK (ASSIGNED|UPDATED)$/.test(kindOf(event))) ||
      // A batch operation updates a job's retries and resolves its incident in one record batch. A replay must repeat both
      // actions. So INCIDENT RESOLVED counts as an input even if it follows other inputs in the batch.
      (kindOf(event) === 'INCIDENT RESOLVED' && late.length === 0 && inputs.size === index) ||
      (index === 0 && (LEADING_INPUTS.has(kindOf(event)) || isCancellation(event)));
    if (isInput) inputs.add(event);
  }
  return inputs;
}

function isCancellation(event: AnyRecord): boolean {
  if (event.valueType !== 'PROCESS_INSTANCE' || event.intent !== 'ELEMENT_TERMINATING') return false;
  return event.value.bpmnElementType === 'PROCESS' && event.value.parentProcessInstanceKey < 0;
}
