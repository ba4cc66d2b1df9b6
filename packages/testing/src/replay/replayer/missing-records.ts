/**
 * Distinguishes a record that was not exported from an event that never happened. An instance with incomplete records is reported
 * as not repeatable, and not as matching or differing from its replay.
 */
import type { AnyRecord, ValueType } from '@grevy/protocol';
import { NotRepeatable, type NotCompared, type Place } from './outcome.js';
import { kindOf, type RecordedBatch } from './recorded-batches.js';
import type { Recording } from './recording.js';
import type { SourceFacts } from './source-facts.js';

/**
 * Checks that the source exported each of these value types on the day of the event.
 * @throws NotRepeatable if it has no record of one of them for that day
 */
export function requireRecords(
  facts: SourceFacts,
  { timestamp }: AnyRecord,
  ...valueTypes: readonly ValueType[]
): void {
  const missing = valueTypes.filter((valueType) => !facts.hasOnDay(valueType, timestamp));
  if (missing.length > 0)
    throw new NotRepeatable(
      `The source has no records of ${missing.join(' or ')} for a day on which it ran.`,
    );
}

/**
 * Checks an event that the replay has produced but the recording lacks.
 * @throws NotRepeatable if the source system does not export such events, so that the event's absence proves nothing
 */
export function checkSurplus(facts: SourceFacts, event: AnyRecord, { elementId }: Place): void {
  if (event.valueType === 'JOB' && event.value.jobKind !== 'BPMN_ELEMENT' && !facts.hasJobKinds) {
    const what = event.value.jobKind === 'AD_HOC_SUB_PROCESS' ? 'is an ad-hoc sub-process' : 'has a listener';
    throw new NotRepeatable(
      `'${elementId}' ${what}, but the records have no such jobs. Grevy writes them if grevy.exporting.recordFormat is 8.9 or later.`,
    );
  }
  if (event.valueType !== 'INCIDENT') requireRecords(facts, event, event.valueType);
  else if (event.value.errorType === 'CALLED_DECISION_ERROR')
    requireRecords(facts, event, 'DECISION_EVALUATION');
  else if (event.value.errorType === 'FORM_NOT_FOUND') requireRecords(facts, event, 'FORM');
}

/**
 * Checks that a batch that migrates an instance includes the record with the migration plan.
 * @throws NotRepeatable if that record is missing
 */
export function checkMigration({ events }: RecordedBatch): void {
  const kinds = events.map(kindOf);
  if (
    kinds.includes('PROCESS_INSTANCE ELEMENT_MIGRATED') &&
    !kinds.includes('PROCESS_INSTANCE_MIGRATION MIGRATED')
  )
    throw new NotRepeatable('It was migrated, and the record of PROCESS_INSTANCE_MIGRATION is missing.');
}

/**
 * Returns the value types of the client requests that could have caused a batch which begins with this event. If the source does
 * not export these value types, such a request is invisible in its records.
 */
export function hiddenCausesOf({ valueType }: AnyRecord): readonly ValueType[] {
  return valueType === 'VARIABLE'
    ? ['VARIABLE_DOCUMENT']
    : ['PROCESS_INSTANCE_MODIFICATION', 'SIGNAL', 'AD_HOC_SUB_PROCESS_INSTRUCTION'];
}

/**
 * Checks that the records show all data with which the instance began.
 * @throws NotRepeatable if they do not, because the missing data could explain a difference
 */
export function checkBeginning(recording: Recording): void {
  const { start, events, facts } = recording;
  if (facts.isInFirstBatch(start))
    throw new NotRepeatable('The records may begin in the middle of its first step.');
  checkClusterVariables(recording);
  if (hasCreation(events)) return;
  requireRecords(facts, start, 'VARIABLE');
  const first = events.find((event) => event.valueType === 'PROCESS_INSTANCE' && event.key !== start.key);
  if (first?.valueType === 'PROCESS_INSTANCE' && first.value.bpmnElementType !== 'START_EVENT')
    requireRecords(facts, start, 'PROCESS_INSTANCE_CREATION');
}

/**
 * Checks that the records have the value of each cluster variable that the models read.
 * @throws NotRepeatable if one is missing
 */
export function checkClusterVariables({ start, facts, definitions }: Recording): void {
  const unknown = definitions.clusterVariableNames.find((name) => !facts.hasClusterVariable(name, start));
  if (unknown !== undefined)
    throw new NotRepeatable(
      `Its model reads the cluster variable '${unknown}', whose value the records do not have.`,
    );
}

/** Returns the parts of a matching instance that could not be compared, because the records do not show them. */
export function unseenParts({ start, events, facts }: Recording): readonly NotCompared[] {
  const hasLeftStart = events.some(
    (event) =>
      event.valueType === 'PROCESS_INSTANCE' &&
      event.key !== start.key &&
      event.value.bpmnElementType !== 'START_EVENT',
  );
  const subjects = [
    ...(facts.hasSequenceFlows || !hasLeftStart ? [] : ['the sequence flows']),
    ...(hasCreation(events) || facts.hasOnDay('VARIABLE', start.timestamp) ? [] : ['the variables']),
  ];
  return subjects.map((subject) => ({ place: start.value, subject, reason: 'the records have none' }));
}

function hasCreation(events: readonly AnyRecord[]): boolean {
  return events.some(({ valueType }) => valueType === 'PROCESS_INSTANCE_CREATION');
}
