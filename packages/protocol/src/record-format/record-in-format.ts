/** Which records a record format has, and what they look like there (spec 03 §13, ADR 45). */
import type { AnyRecord, RecordEnvelope } from '../record.js';
import { forEachFormat, isShownIn, LATEST_RECORD_FORMAT, type RecordFormat } from '../schema/since.js';
import { VALUE_TYPE_NAMES, valueTypeDescription, type ValueType } from '../value-types.js';
import type { AuthorizationValue } from '../values/identity.js';
import type { JobBatchValue } from '../values/job-batch.js';
import type { JobValue } from '../values/job.js';
import { rejectionTypeIn8_3 } from './names-of-8.3.js';
import { isPermissionNewerThan8_9, isTypeNewerThan8_9 } from './names-of-8.9.js';
import { valueInFormat } from './value-in-format.js';

export function valueTypesIn(format: RecordFormat): readonly ValueType[] {
  return VALUE_TYPE_NAMES.filter((valueType) => isShownIn(format, valueTypeDescription(valueType).since));
}

/** The intents that each format omits. Value types without omitted intents have no entry, to keep this per-record lookup fast. */
const LEFT_OUT_INTENTS = forEachFormat((format) => {
  const byValueType = new Map<ValueType, ReadonlySet<string>>();
  for (const valueType of VALUE_TYPE_NAMES) {
    const { since, intents } = valueTypeDescription(valueType);
    const leftOut = Object.entries(intents).filter(
      ([, intent]) => !isShownIn(format, since) || !isShownIn(format, intent.since),
    );
    if (leftOut.length > 0) byValueType.set(valueType, new Set(leftOut.map(([name]) => name)));
  }
  return byValueType;
});

/** Whether a format has the value type and the intent. */
export function isIntentShownIn(format: RecordFormat, valueType: ValueType, intent: string): boolean {
  return LEFT_OUT_INTENTS[format].get(valueType)?.has(intent) !== true;
}

/**
 * Whether a record's value must be decoded to convert the record to this format, because the format may omit the record or parts
 * of it. Otherwise the JSON can be produced directly from the stored bytes.
 * @param hasNewerFields whether the record may set a field that format 8.3 lacks
 */
export function dependsOnValue(format: RecordFormat, valueType: ValueType, hasNewerFields: boolean): boolean {
  if (valueType === 'COMMAND_DISTRIBUTION') return true;
  if (format === '8.9') return valueType === 'AUTHORIZATION' || valueType === 'BATCH_OPERATION_CREATION';
  return hasNewerFields && format === '8.3' && (valueType === 'JOB' || valueType === 'JOB_BATCH');
}

/** The record as an exporter with this format gets it; undefined if the format leaves it out. */
export function recordInFormat(format: RecordFormat, record: AnyRecord): AnyRecord | undefined {
  return isLeftOut(format, record) ? undefined : shownRecordInFormat(format, record);
}

/** Converts a record to a format. The caller must already have checked that the format does not omit the record. */
export function shownRecordInFormat(format: RecordFormat, record: AnyRecord): AnyRecord {
  // Clear the password hash in the record's value, and not only in its JSON, because an exporter may serialize the value itself.
  if (record.valueType === 'USER') return { ...record, value: { ...record.value, passwordHash: '' } };
  if (format === LATEST_RECORD_FORMAT) return record;
  const value = valueInFormat(format, record.valueType, withoutNewerItems(format, record));
  const rejectionType = format === '8.3' ? rejectionTypeIn8_3(record.rejectionType) : record.rejectionType;
  if (value === record.value && rejectionType === record.rejectionType) return record;
  // The cast hides that the value lacks the newer fields. The exporter API documents that they are missing in older formats.
  return { ...record, rejectionType, value } as AnyRecord;
}

export function envelopeInFormat(format: RecordFormat, envelope: RecordEnvelope): RecordEnvelope {
  const rejectionType =
    format === '8.3' ? rejectionTypeIn8_3(envelope.rejectionType) : envelope.rejectionType;
  return rejectionType === envelope.rejectionType ? envelope : { ...envelope, rejectionType };
}

function isLeftOut(format: RecordFormat, record: AnyRecord): boolean {
  if (!isIntentShownIn(format, record.valueType, record.intent)) return true;
  if (record.valueType === 'JOB') return format === '8.3' && !isElementJob(record.value);
  if (record.valueType !== 'COMMAND_DISTRIBUTION') return format === '8.9' && namesNewerType(record.value);
  const { valueType, intent, commandValue } = record.value;
  if (format === '8.9' && commandValue !== null && isNewerCommand(commandValue.value)) return true;
  return valueType !== 'NULL_VAL' && !isIntentShownIn(format, valueType, intent);
}

/** Whether a value is about a type of batch operation or of resource that 8.9 lacks. */
function namesNewerType(value: object): boolean {
  if ('batchOperationType' in value) return isTypeNewerThan8_9(String(value.batchOperationType));
  return isAuthorization(value) && isTypeNewerThan8_9(value.resourceType);
}

function isNewerCommand(value: object): boolean {
  return (
    namesNewerType(value) || (isAuthorization(value) && value.permissionTypes.some(isPermissionNewerThan8_9))
  );
}

function isAuthorization(value: object): value is AuthorizationValue {
  return 'permissionTypes' in value;
}

/** Returns the record's value without the jobs or permissions that the format cannot show. */
function withoutNewerItems(format: RecordFormat, record: AnyRecord): object {
  if (record.valueType === 'JOB_BATCH' && format === '8.3') return withElementJobsOnly(record.value);
  if (record.valueType !== 'AUTHORIZATION') return record.value;
  const permissionTypes = record.value.permissionTypes.filter((name) => !isPermissionNewerThan8_9(name));
  return { ...record.value, permissionTypes };
}

/**
 * Whether a job does the work of its element. Format 8.3 omits listener jobs, because its consumers would mistake them for
 * element jobs. A value that is already in format 8.3, as in tests of exporters, has no `jobKind`.
 */
function isElementJob({ jobKind = 'BPMN_ELEMENT' }: Partial<JobValue>): boolean {
  return jobKind === 'BPMN_ELEMENT';
}

function withElementJobsOnly(batch: JobBatchValue): JobBatchValue {
  const isKept = batch.jobs.map(isElementJob);
  if (!isKept.includes(false)) return batch;
  const kept = <T>(items: readonly T[]) => items.filter((_, index) => isKept[index]);
  return { ...batch, jobKeys: kept(batch.jobKeys), jobs: kept(batch.jobs) };
}
