/** The JSON form of a record: what exporters and record streams show (spec 03 §1). */
import { jsonString } from './json-string.js';
import { keyToText } from './key.js';
import { envelopeInFormat } from './record-format/record-in-format.js';
import type { AnyRecord, RecordEnvelope } from './record.js';
import { DEFAULT_RECORD_FORMAT, type RecordFormat } from './schema/since.js';
import { valueTypeDescription } from './value-types.js';

/** The JSON object of a record in the default format. */
export function recordToJson(record: AnyRecord): string {
  return recordToJsonIn(DEFAULT_RECORD_FORMAT, record);
}

/**
 * Serializes a record with the fields of a format, in the order of the specification. It does not check whether the format omits
 * the record; `recordInFormat` does that.
 */
export function recordToJsonIn(format: RecordFormat, record: AnyRecord): string {
  return (
    `{"position":${record.position}` +
    `,"sourceRecordPosition":${record.sourceRecordPosition}` +
    `,"key":${keyToText(record.key)}` +
    `,"timestamp":${record.timestamp}` +
    kindToJson(envelopeInFormat(format, record)) +
    `${valueTypeDescription(record.valueType).value.toJson(record.value, format)}}`
  );
}

/** Serializes the envelope fields that many records have in common, from `recordType` up to the name of the `value` field. */
export function kindToJson(record: RecordEnvelope): string {
  return (
    `,"recordType":"${record.recordType}"` +
    `,"valueType":"${record.valueType}"` +
    `,"intent":"${record.intent}"` +
    `,"rejectionType":"${record.rejectionType}"` +
    `,"rejectionReason":${jsonString(record.rejectionReason)}` +
    `,"brokerVersion":${jsonString(record.brokerVersion)}` +
    `,"partitionId":${record.partitionId}` +
    `,"authorizations":{"authorized_tenants":[${record.authorizedTenants.map(jsonString).join(',')}]${senderJson(record)}}` +
    `,"recordVersion":${record.recordVersion}` +
    operationReferenceJson(record) +
    `,"value":`
  );
}

/**
 * Serializes the sender with the field names of later Camunda versions (ADR 137). Without a sender, the JSON is the same as in
 * 8.3.
 */
function senderJson({ sender }: RecordEnvelope): string {
  if (sender === undefined) return '';
  return `,"${sender.kind === 'user' ? 'authorized_username' : 'authorized_client_id'}":${jsonString(sender.name)}`;
}

/** Serializes the operation reference. Zeebe 8.3 lacks this field, so it only appears if the client has set it (spec 03 §12). */
function operationReferenceJson({ operationReference }: RecordEnvelope): string {
  return operationReference === undefined ? '' : `,"operationReference":${operationReference}`;
}
