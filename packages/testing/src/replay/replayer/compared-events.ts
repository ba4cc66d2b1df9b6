/**
 * Defines which events of a replay are compared with the recorded events, which fields count, and how a report describes them.
 */
import { elementsOf, membersOf, type AnyRecord, type Key } from '@grevy/protocol';
import { DUE_DATE_TOLERANCE_MS, MAX_REPORTED_VALUE_LENGTH } from '../../limits.js';

/**
 * The data by which a replayed event is matched with a recorded one. They match if their `text` is equal and their `ownerKey`s
 * denote corresponding element instances.
 */
export interface Signature {
  readonly ownerKey: Key;
  readonly text: string;
}

/** Returns an event's signature, or undefined if the event is not compared. */
export function signatureOf(event: AnyRecord): Signature | undefined {
  const { intent } = event;
  switch (event.valueType) {
    case 'PROCESS_INSTANCE': {
      const { elementId, flowScopeKey, parentElementInstanceKey } = event.value;
      if (intent === 'ELEMENT_ACTIVATING' || intent === 'SEQUENCE_FLOW_TAKEN') {
        return {
          ownerKey: flowScopeKey > 0 ? flowScopeKey : parentElementInstanceKey,
          text: `enter ${elementId}`,
        };
      }
      return LIFE_CYCLE.has(intent) ? { ownerKey: event.key, text: intent } : undefined;
    }
    case 'VARIABLE':
      return intent === 'MIGRATED'
        ? undefined
        : { ownerKey: event.value.scopeKey, text: `variable ${event.value.name}` };
    case 'JOB':
      return created(event, 'CREATED', event.value.elementInstanceKey, event.value.jobKind);
    case 'USER_TASK':
    case 'INCIDENT':
      return created(
        event,
        event.valueType === 'INCIDENT' ? 'CREATED' : 'CREATING',
        event.value.elementInstanceKey,
        '',
      );
    case 'TIMER':
      return created(event, 'CREATED', event.value.elementInstanceKey, event.value.targetElementId);
    case 'PROCESS_MESSAGE_SUBSCRIPTION':
      return created(event, 'CREATING', event.value.elementInstanceKey, event.value.elementId);
    case 'SIGNAL_SUBSCRIPTION':
      return created(event, 'CREATED', event.value.catchEventInstanceKey, event.value.catchEventId);
    default:
      return undefined;
  }
}

function created(event: AnyRecord, intent: string, ownerKey: Key, detail: string): Signature | undefined {
  return event.intent === intent ? { ownerKey, text: `${event.valueType} ${detail}` } : undefined;
}

const INTERMEDIATE: ReadonlySet<string> = new Set([
  'ELEMENT_ACTIVATED',
  'ELEMENT_COMPLETING',
  'ELEMENT_TERMINATING',
]);
const LIFE_CYCLE: ReadonlySet<string> = new Set([...INTERMEDIATE, 'ELEMENT_COMPLETED', 'ELEMENT_TERMINATED']);

/**
 * Whether the event is an intermediate step, which only keeps the replay in sync. Some exporters omit such events, and a later
 * event always shows the outcome.
 */
export function isIntermediate({ intent }: AnyRecord): boolean {
  return INTERMEDIATE.has(intent);
}

/** What differs between two corresponding events, without the values; undefined if nothing does. */
export function mismatchOf(recorded: AnyRecord, own: AnyRecord): string | undefined {
  if (recorded.valueType === 'VARIABLE' && own.valueType === 'VARIABLE') {
    return isSameJson(recorded.value.value, own.value.value)
      ? undefined
      : `The variable '${own.value.name}' gets another value`;
  }
  if (recorded.valueType === 'JOB' && own.valueType === 'JOB') {
    return recorded.value.type === own.value.type ? undefined : 'The job gets another type';
  }
  if (recorded.valueType === 'TIMER' && own.valueType === 'TIMER') {
    const isOnTime = Math.abs(recorded.value.dueDate - own.value.dueDate) <= DUE_DATE_TOLERANCE_MS;
    return isOnTime ? undefined : `The timer '${own.value.targetElementId}' gets another due date`;
  }
  if (recorded.valueType === 'PROCESS_MESSAGE_SUBSCRIPTION' && own.valueType === recorded.valueType) {
    const isSame =
      recorded.value.messageName === own.value.messageName &&
      recorded.value.correlationKey === own.value.correlationKey;
    return isSame ? undefined : `'${own.value.elementId}' waits for another message`;
  }
  if (recorded.valueType === 'SIGNAL_SUBSCRIPTION' && own.valueType === recorded.valueType) {
    return recorded.value.signalName === own.value.signalName
      ? undefined
      : `'${own.value.catchEventId}' waits for another signal`;
  }
  return undefined;
}

/** The values that `mismatchOf` compares, as JSON. */
export function comparedValueOf({ valueType, value }: AnyRecord): string | undefined {
  if (valueType === 'VARIABLE') return value.value;
  if (valueType === 'JOB') return JSON.stringify({ type: value.type });
  if (valueType === 'TIMER') return JSON.stringify({ dueDate: value.dueDate });
  if (valueType === 'SIGNAL_SUBSCRIPTION') return JSON.stringify({ signalName: value.signalName });
  if (valueType !== 'PROCESS_MESSAGE_SUBSCRIPTION') return undefined;
  return JSON.stringify({ messageName: value.messageName, correlationKey: value.correlationKey });
}

/**
 * Names the compared value in a report, such as "the variable 'order.total'".
 * @param path the path of a field in the compared value
 */
export function subjectOf({ valueType, value }: AnyRecord, path: string): string {
  return valueType === 'VARIABLE'
    ? `the variable '${clipped(value.name + path)}'`
    : `the ${path.slice(1)} of a ${valueType}`;
}

/**
 * Whether two JSON texts are equal, ignoring the order of properties and treating `1.0` as `1`. Integers are compared exactly.
 */
export function isSameJson(one: string, other: string): boolean {
  if (one === other) return true;
  const type = jsonTypeOf(one);
  if (type !== jsonTypeOf(other)) return false;
  if (type === 'number') return /[.E]/.test(one + other) && Number(one) === Number(other);
  if (type === 'list') {
    const [items, others] = [elementsOf(one), elementsOf(other)];
    return (
      items.length === others.length && items.every((item, index) => isSameJson(item, others[index] ?? ''))
    );
  }
  if (type !== 'object') return false;
  const [members, others] = [membersOf(one), membersOf(other)];
  return (
    members.size === others.size &&
    [...members].every(([name, value]) => isSameJson(value, others.get(name) ?? ''))
  );
}

export function jsonTypeOf(json: string): 'object' | 'list' | 'string' | 'number' | 'boolean' | 'null' {
  if (json.startsWith('{')) return 'object';
  if (json.startsWith('[')) return 'list';
  if (json.startsWith('"')) return 'string';
  if (json === 'true' || json === 'false') return 'boolean';
  return /^[-\d]/.test(json) ? 'number' : 'null';
}

/**
 * Describes an event for a report, as a phrase such as "sets the variable 'total'". `details`, such as the value, is separate, so
 * that a summary of many instances can leave it out.
 */
export function wordsOf(event: AnyRecord): { readonly action: string; readonly details: string } {
  const say = (action: string, details = '') => ({ action, details });
  switch (event.valueType) {
    case 'PROCESS_INSTANCE':
      return say(`${ELEMENT_VERBS[event.intent] ?? 'reaches'} '${event.value.elementId}'`);
    case 'VARIABLE':
      return say(`sets the variable '${event.value.name}'`, ` to ${clipped(event.value.value)}`);
    case 'JOB':
      return say(
        event.value.jobKind === 'BPMN_ELEMENT' ? 'creates a job' : 'creates the job of a listener',
        ` of the type '${event.value.type}'`,
      );
    case 'USER_TASK':
      return say('creates a user task');
    case 'INCIDENT':
      return say(`raises an incident (${event.value.errorType})`, `: ${clipped(event.value.errorMessage)}`);
    case 'TIMER':
      return say(
        `starts the timer '${event.value.targetElementId}'`,
        `, due at ${timeOf(event.value.dueDate)}`,
      );
    case 'PROCESS_MESSAGE_SUBSCRIPTION':
      return say(
        'waits for a message',
        ` named '${event.value.messageName}' with the correlation key '${clipped(event.value.correlationKey)}'`,
      );
    case 'SIGNAL_SUBSCRIPTION':
      return say('waits for a signal', ` named '${event.value.signalName}'`);
    default:
      return say(`writes ${event.valueType} ${event.intent}`);
  }
}

const ELEMENT_VERBS: Readonly<Partial<Record<string, string>>> = {
  SEQUENCE_FLOW_TAKEN: 'takes the sequence flow',
  ELEMENT_ACTIVATING: 'activates',
  ELEMENT_ACTIVATED: 'activates',
  ELEMENT_COMPLETING: 'completes',
  ELEMENT_COMPLETED: 'completes',
  ELEMENT_TERMINATING: 'terminates',
  ELEMENT_TERMINATED: 'terminates',
};

export function timeOf(epochMs: number): string {
  return new Date(epochMs).toJSON() ?? String(epochMs);
}

/** Shortens a long value so that it starts shortly before its first difference from the other value. */
function fromFirstDifference(value: string, other: string): string {
  if (value.length <= MAX_REPORTED_VALUE_LENGTH) return value;
  let same = 0;
  while (same < value.length && value[same] === other[same]) same++;
  return same < MAX_REPORTED_VALUE_LENGTH / 2
    ? value
    : `…${value.slice(same - MAX_REPORTED_VALUE_LENGTH / 4)}`;
}

export function clipped(text: string): string {
  return text.length > MAX_REPORTED_VALUE_LENGTH ? `${text.slice(0, MAX_REPORTED_VALUE_LENGTH)}…` : text;
}

export function sentence(event: AnyRecord): string {
  const { action, details } = wordsOf(event);
  return action + details;
}

/** Describes an event so that its difference from `other` is visible. */
export function contrast(event: AnyRecord, other: AnyRecord): string {
  return event.valueType === 'VARIABLE' && other.valueType === 'VARIABLE'
    ? `sets it to ${clipped(fromFirstDifference(event.value.value, other.value.value))}`
    : sentence(event);
}
