/** Compares the records of a replay with those of the server. */
import type { RecordLine } from './record-lines.js';

const FLOW_TAKEN = 'EVENT PROCESS_INSTANCE SEQUENCE_FLOW_TAKEN';
const ELEMENT_COMPLETED = 'EVENT PROCESS_INSTANCE ELEMENT_COMPLETED';
const MINUTE_MS = 60_000;

/** The records of one run, and the key that the instance has in them. */
export interface Run {
  readonly records: readonly RecordLine[];
  readonly instanceKey: string | undefined;
}

/**
 * Where the two instances part; undefined if they take the same path.
 * @param isTruncated a truncated file may end amid the records of one command, which the replay executes whole
 */
export function firstDifference(
  recorded: Run,
  replayed: Run,
  isTruncated: boolean,
): { readonly recorded: string; readonly replayed: string } | undefined {
  // Records that the monitor gives have no sequence flows: history keeps only how often each was taken.
  const hasFlows = recorded.records.some(({ kind }) => kind === FLOW_TAKEN);
  const kinds = hasFlows ? [ELEMENT_COMPLETED, FLOW_TAKEN] : [ELEMENT_COMPLETED];
  const [there, here] = [trailOf(recorded, kinds), trailOf(replayed, kinds)];
  const mismatch = there.findIndex((id, index) => id !== here[index]);
  const goesFurther = here.length > there.length && !isTruncated;
  if (mismatch < 0 && !goesFurther && replayed.instanceKey !== undefined) return undefined;
  const index = mismatch < 0 ? there.length : mismatch;
  return { recorded: there[index] ?? 'its end', replayed: here[index] ?? 'its end' };
}

function trailOf({ records, instanceKey }: Run, kinds: readonly string[]): readonly string[] {
  return records
    .filter((record) => kinds.includes(record.kind) && record.text('processInstanceKey') === instanceKey)
    .map((record) => record.text('elementId'));
}

/** How many of the recorded values the replay has not computed, of those that a time zone can change. */
export function countMissingValues(recorded: readonly RecordLine[], replayed: readonly RecordLine[]): number {
  const computed = new Set(replayed.flatMap(valuesOf));
  return recorded.flatMap(valuesOf).filter((value) => !computed.has(value)).length;
}

/** Without seconds, because the clock of a replay follows that of the server only to the second. */
function valuesOf(record: RecordLine): readonly string[] {
  const withoutSeconds = (text: string): string => text.replace(/(\d\d:\d\d):\d\d(\.\d+)?/g, '$1');
  switch (record.kind) {
    case 'EVENT VARIABLE CREATED':
    case 'EVENT VARIABLE UPDATED':
      return [withoutSeconds(`${record.text('name')} = ${record.text('value')}`)];
    case 'EVENT TIMER CREATED':
      return [`${record.text('targetElementId')} at ${Math.floor(record.number('dueDate') / MINUTE_MS)}`];
    case 'EVENT USER_TASK CREATED':
      return USER_TASK_DATES.map((name) => withoutSeconds(`${name} ${record.text(name)}`));
    case 'EVENT JOB CREATED': {
      const headers = record.object('customHeaders');
      return USER_TASK_DATES.map((name) =>
        withoutSeconds(`${name} ${headers.text(`io.camunda.zeebe:${name}`)}`),
      );
    }
    default:
      return [];
  }
}

const USER_TASK_DATES = ['dueDate', 'followUpDate'];
