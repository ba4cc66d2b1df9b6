/**
 * The stored form of the variables of activated and yielded jobs (ADR 244). It is the job's JSON document, in which a value may
 * be `<REFERENCE><scope>` (the value that `RecentVariables` has for this name in that scope) or `<DEFINITION><scope>:<value>` (a
 * value that later jobs may refer to).
 * `<scope>` is the scope's key minus the key of the job's process instance, in decimal digits, and empty for 0. Both markers are
 * control characters, so a reader that does not know them fails to parse the document.
 */
import type { Key } from '../key.js';
import type { AnyRecord } from '../record.js';
import { job, type JobValue } from '../values/job.js';
import type { JsonDocument } from '../json-text.js';

export const REFERENCE = '\u0001';
export const DEFINITION = '\u0002';

export function scopeText(scopeKey: Key, { processInstanceKey }: JobValue): string {
  return scopeKey === processInstanceKey ? '' : String(scopeKey - processInstanceKey);
}

export function scopeKeyOf(text: string, { processInstanceKey }: JobValue): Key {
  return (processInstanceKey + Number(text)) as Key;
}

/** Replaces the variables of the record's activated or yielded jobs. Returns the same record if no variables change. */
export function mapJobVariables(record: AnyRecord, variablesOf: (job: JobValue) => JsonDocument): AnyRecord {
  if (record.intent === 'YIELD' && record.valueType === 'JOB') {
    const value = withVariables(record.value, variablesOf(record.value));
    return value === record.value ? record : { ...record, value };
  }
  if (record.valueType !== 'JOB_BATCH' || record.recordType !== 'EVENT') return record;
  const { value } = record;
  const jobs = value.jobs.map((each) => withVariables(each, variablesOf(each)));
  return jobs.every((each, index) => each === value.jobs[index])
    ? record
    : { ...record, value: { ...value, jobs } };
}

function withVariables(value: JobValue, variables: JsonDocument): JobValue {
  return variables === value.variables ? value : job.with(value, { variables });
}
