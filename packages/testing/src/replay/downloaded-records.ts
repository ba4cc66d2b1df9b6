/**
 * Converts a download from the history (ADR 219) into the form that the replayer reads. A download has an instance's elements and
 * inputs, but not the batches of a log.
 */
import type { AnyRecord, Key } from '@grevy/protocol';
import { kindOf } from './replayer/recorded-batches.js';

/** Whether the records are a download from the history rather than records that a broker has written. */
export function isDownload(records: readonly AnyRecord[]): boolean {
  return records.every(({ brokerVersion }) => brokerVersion === '');
}

/** Converts a download into log events, with each event in a batch of its own. */
export function eventsOfDownload(records: readonly AnyRecord[]): readonly AnyRecord[] {
  const { length } = records;
  // A download lists an interrupting BPMN event after the elements that it has terminated, whereas the engine needs the event
  // first. So all terminations are sorted to the end.
  const rank = ({ intent }: AnyRecord): number => Number(intent === 'ELEMENT_TERMINATED');
  return records
    .toSorted((one, other) => rank(one) - rank(other))
    .flatMap(loggedEvents)
    .map((event, index) => ({
      ...event,
      position: length + index + 1,
      sourceRecordPosition: length + index,
    }));
}

function loggedEvents(record: AnyRecord): readonly AnyRecord[] {
  // The cast is safe because each intent below belongs to the value type of its case.
  const as = (intent: string, key = record.key) =>
    ({ ...record, recordType: 'EVENT', intent, key }) as AnyRecord;
  switch (kindOf(record)) {
    case 'PROCESS_INSTANCE CANCEL':
      return [as('ELEMENT_TERMINATING')];
    case 'USER_TASK CREATED':
      return [as('CREATING')];
    case 'INCIDENT RESOLVED':
      return [as('CREATED'), record];
    case 'TIMER TRIGGERED': {
      // In a download, a timer has the same key as the element instance of its timer event. The replay needs distinct keys, so
      // the timer gets the negated key.
      const key = (0 - record.key) as Key;
      return [as('CREATED', key), as('TRIGGERED', key)];
    }
    case 'TIMER CREATED':
    case 'JOB CANCELED':
    case 'DECISION_EVALUATION EVALUATED':
      return [];
    default:
      return [record];
  }
}
