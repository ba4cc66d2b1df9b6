/** Formats the trace of a process instance, with one line for each event that helps to understand a failed test. */
import { consumerFilter, type AnyRecord, type Key, type UserTaskValue } from '@grevy/protocol';
import { MAX_STORY_LINES, MAX_FORMATTED_VALUE_CHARACTERS } from '../limits.js';

const isTold = consumerFilter('story');

/** Returns the trace of one instance. A line shows the time since the start whenever that time has changed. */
export function storyOf(records: readonly AnyRecord[], processInstanceKey: Key): readonly string[] {
  const lines: string[] = [];
  let startMs: number | undefined;
  let lastMs: number | undefined;
  for (const record of records) {
    const event = eventText(record, processInstanceKey);
    if (event === undefined) continue;
    startMs ??= record.timestamp;
    const time = record.timestamp === lastMs ? '' : durationText(record.timestamp - startMs);
    lastMs = record.timestamp;
    lines.push(`${time.padStart(14)}  ${event}`);
  }
  const left = lines.length - MAX_STORY_LINES;
  return left > 0 ? [`${''.padStart(14)}  … ${left} earlier events`, ...lines.slice(left)] : lines;
}

function eventText(record: AnyRecord, processInstanceKey: Key): string | undefined {
  if (record.recordType !== 'EVENT' || !isTold(record)) return undefined;
  const { valueType, intent, value } = record;
  if (!('processInstanceKey' in value) || value.processInstanceKey !== processInstanceKey) return undefined;
  // A migration only moves variables and incidents, so their lines are not repeated.
  if (intent === 'MIGRATED') return undefined;
  switch (valueType) {
    case 'PROCESS_INSTANCE':
      return elementText(record.value, intent);
    case 'VARIABLE':
      if (intent === 'DELETED') return `${record.value.name} was removed`;
      return `${record.value.name} = ${shortened(record.value.value)}`;
    case 'JOB':
      return jobText(record.value, intent);
    case 'USER_TASK':
      return userTaskText(record.value, intent);
    case 'INCIDENT': {
      const { elementId, errorType, errorMessage } = record.value;
      if (intent === 'RESOLVED') return `'${elementId}': the incident is resolved`;
      return `'${elementId}': incident ${errorType}: ${shortened(errorMessage)}`;
    }
    case 'PROCESS_INSTANCE_SUSPENSION':
      return intent === 'SUSPENDED' || intent === 'RESUMED'
        ? `the instance is ${intent.toLowerCase()}`
        : undefined;
    case 'RUNTIME_INSTRUCTION':
      return `the instance was started to run until '${record.value.elementId}' has ended`;
    case 'TIMER':
      return intent === 'TRIGGERED' ? `the timer of '${record.value.targetElementId}' is due` : undefined;
    case 'PROCESS_MESSAGE_SUBSCRIPTION':
      return intent === 'CORRELATED'
        ? `'${record.value.elementId}': the message '${record.value.messageName}' has come`
        : undefined;
    default:
      return valueType satisfies never;
  }
}

/**
 * The words that precede an element's id in a trace, by element type. They distinguish a multi-instance body from its activity,
 * which has the same id.
 */
const SUBJECTS: Readonly<Partial<Record<string, string>>> = {
  PROCESS: 'the process ',
  MULTI_INSTANCE_BODY: 'the loop of ',
};

function elementText(
  { elementId, bpmnElementType }: Extract<AnyRecord, { valueType: 'PROCESS_INSTANCE' }>['value'],
  intent: string,
): string | undefined {
  const subject = `${SUBJECTS[bpmnElementType] ?? ''}'${elementId}'`;
  switch (intent) {
    case 'ELEMENT_ACTIVATED':
      return `${subject} begins`;
    case 'ELEMENT_COMPLETED':
      return `${subject} is completed`;
    case 'ELEMENT_TERMINATED':
      return `${subject} is terminated`;
    default:
      return undefined;
  }
}

function jobText(
  { elementId, errorCode, errorMessage, retries }: Extract<AnyRecord, { valueType: 'JOB' }>['value'],
  intent: string,
): string | undefined {
  switch (intent) {
    case 'FAILED':
      return `'${elementId}': the job fails, retries left: ${retries}: ${shortened(errorMessage)}`;
    case 'ERROR_THROWN':
      return `'${elementId}': the job throws the error '${errorCode}' ${shortened(errorMessage)}`.trimEnd();
    case 'TIMED_OUT':
      return `'${elementId}': the time for the job is over`;
    default:
      return undefined;
  }
}

function shortened(text: string): string {
  return text.length <= MAX_FORMATTED_VALUE_CHARACTERS
    ? text
    : `${text.slice(0, MAX_FORMATTED_VALUE_CHARACTERS)}…`;
}

/** Formats a duration, such as `3 d 04:00:00`, `00:15:00` or `00:00:01.500`. */
function durationText(durationMs: number): string {
  const days = Math.floor(durationMs / 86_400_000);
  const time = new Date(durationMs % 86_400_000)
    .toISOString()
    .slice(11, 23)
    .replace(/\.000$/, '');
  return days === 0 ? time : `${days} d ${time}`;
}

function userTaskText(
  { elementId, assignee, deniedReason }: UserTaskValue,
  intent: string,
): string | undefined {
  if (intent === 'ASSIGNED')
    return `'${elementId}': ${assignee === '' ? 'unassigned' : `assigned to '${assignee}'`}`;
  if (!intent.endsWith('_DENIED')) return undefined;
  return `'${elementId}': a listener has denied the ${intent.replace('_DENIED', '').toLowerCase()}: ${shortened(deniedReason)}`;
}
