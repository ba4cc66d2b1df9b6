/**
 * Encodes records in the protobuf format that existing readers of the streams expect (spec 21 §6). Value types that are not
 * listed here have no protobuf message, and are available only in the JSON format.
 */
import type { ExportedRecord } from '@grevy/exporter-api';
import type { ValueType, ValueTypeFor } from '@grevy/protocol';
import protobuf from 'protobufjs';

const PACKAGE = 'exporter_protocol';

/** The protobuf enum numbers of the value types, as used in a record's metadata. */
const VALUE_TYPE_NUMBERS = {
  JOB: 1,
  PROCESS_INSTANCE: 3,
  INCIDENT: 4,
  MESSAGE: 5,
  MESSAGE_SUBSCRIPTION: 6,
  TIMER: 9,
  MESSAGE_START_EVENT_SUBSCRIPTION: 10,
  VARIABLE: 11,
  ERROR: 14,
  PROCESS: 15,
} as const satisfies Record<ValueTypeFor<'protobuf'>, number>;

const RECORD_TYPE_NUMBERS = { EVENT: 1, COMMAND: 2, COMMAND_REJECTION: 3 } as const;

const METADATA =
  'int32 partitionId, int64 position, int64 key, int64 timestamp, int32 recordType, string intent, int32 valueType, ' +
  'int64 sourceRecordPosition, string rejectionType, string rejectionReason';

/**
 * The fields of each protobuf message, in the order of their field numbers. The numbers begin with 2, because field 1 is the
 * metadata.
 */
const FIELDS: Readonly<Record<keyof typeof VALUE_TYPE_NUMBERS, string>> = {
  PROCESS:
    'string bpmnProcessId, int32 version, int64 processDefinitionKey, string resourceName, bytes checksum, bytes resource, string tenantId',
  PROCESS_INSTANCE:
    'string bpmnProcessId, int32 version, int64 processDefinitionKey, int64 processInstanceKey, string elementId, int64 flowScopeKey, string bpmnElementType, int64 parentProcessInstanceKey, int64 parentElementInstanceKey, string bpmnEventType, string tenantId',
  JOB: 'string type, string worker, int32 retries, int64 deadline, string errorMessage, Struct customHeaders, Struct variables, string elementId, int64 elementInstanceKey, string bpmnProcessId, int32 processDefinitionVersion, int64 processInstanceKey, int64 processDefinitionKey, string tenantId, string errorCode, int64 recurringTime, int64 retryBackoff',
  INCIDENT:
    'string errorType, string errorMessage, string bpmnProcessId, int64 processInstanceKey, string elementId, int64 elementInstanceKey, int64 jobKey, int64 processDefinitionKey, int64 variableScopeKey, string tenantId',
  VARIABLE:
    'string name, string value, int64 scopeKey, int64 processInstanceKey, int64 processDefinitionKey, string bpmnProcessId, string tenantId',
  TIMER:
    'int64 elementInstanceKey, int64 dueDate, int32 repetitions, string targetElementId, int64 processInstanceKey, int64 processDefinitionKey, string tenantId',
  MESSAGE:
    'string name, string correlationKey, string messageId, int64 timeToLive, Struct variables, string tenantId, int64 deadline',
  MESSAGE_SUBSCRIPTION:
    'int64 processInstanceKey, int64 elementInstanceKey, string messageName, string correlationKey, string bpmnProcessId, int64 messageKey, Struct variables, bool isInterrupting, string tenantId',
  MESSAGE_START_EVENT_SUBSCRIPTION:
    'int64 processDefinitionKey, string startEventId, string messageName, string bpmnProcessId, string correlationKey, int64 messageKey, int64 processInstanceKey, Struct variables, string tenantId',
  ERROR: 'string exceptionMessage, string stacktrace, int64 errorEventPosition, int64 processInstanceKey',
};

const root = protobuf.Root.fromJSON({
  nested: protobuf.common.get('google/protobuf/struct.proto')?.nested ?? {},
});
const messages = root.define(PACKAGE);
messages.add(message('RecordMetadata', METADATA, 1));

const TYPES = new Map<ValueType, protobuf.Type>(
  (Object.entries(FIELDS) as [ValueType, string][]).map(([valueType, fields]) => {
    const type = message(messageName(valueType), fields, 2);
    type.add(new protobuf.Field('metadata', 1, 'RecordMetadata'));
    messages.add(type);
    return [valueType, type];
  }),
);
const ANY = new protobuf.Type('Any')
  .add(new protobuf.Field('type_url', 1, 'string'))
  .add(new protobuf.Field('value', 2, 'bytes'));
const RECORD = new protobuf.Type('Record').add(new protobuf.Field('record', 1, 'Any'));
messages.add(ANY).add(RECORD);
root.resolveAll();

export function hasMessage(valueType: ValueType): boolean {
  return TYPES.has(valueType);
}

/**
 * Encodes a record as protobuf.
 * @throws {Error} if its value type has no protobuf message
 */
export function encodeRecord(exported: ExportedRecord): Uint8Array {
  const { readable } = exported;
  const { valueType, recordType } = readable;
  const type = TYPES.get(valueType);
  if (type === undefined) throw new Error(`There is no protobuf message for ${valueType}.`);
  const metadata = {
    ...readable,
    recordType: RECORD_TYPE_NUMBERS[recordType],
    valueType: VALUE_TYPE_NUMBERS[valueType as keyof typeof VALUE_TYPE_NUMBERS],
  };
  const value = Object.fromEntries(
    Object.entries(readable.value).map(([name, content]) => {
      const isStruct = type.fields[name]?.type === 'google.protobuf.Struct';
      return [name, isStruct ? struct(JSON.parse(content as string) as object) : (content as unknown)];
    }),
  );
  const isInterrupting = 'interrupting' in value ? { isInterrupting: value['interrupting'] } : {};
  const inner = type.encode(type.fromObject({ ...value, ...isInterrupting, metadata })).finish();
  const record = { type_url: `type.googleapis.com/${PACKAGE}.${type.name}`, value: inner };
  return RECORD.encode(RECORD.fromObject({ record })).finish();
}

function message(name: string, fields: string, firstNumber: number): protobuf.Type {
  const type = new protobuf.Type(name);
  fields.split(', ').forEach((field, index) => {
    const [kind = '', fieldName = ''] = field.split(' ');
    const fieldType = kind === 'Struct' ? 'google.protobuf.Struct' : kind;
    type.add(new protobuf.Field(fieldName, firstNumber + index, fieldType));
  });
  return type;
}

/** Returns a value type's protobuf message name, such as `ProcessInstanceRecord` for `PROCESS_INSTANCE`. */
function messageName(valueType: string): string {
  return `${valueType.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase())}Record`;
}

/** Converts an object to a protobuf `Struct`, in which all numbers are doubles. */
function struct(object: object): object {
  return {
    fields: Object.fromEntries(Object.entries(object).map(([name, value]) => [name, structValue(value)])),
  };
}

function structValue(value: unknown): object {
  if (value === null) return { nullValue: 0 };
  if (typeof value === 'string') return { stringValue: value };
  if (typeof value === 'number') return { numberValue: value };
  if (typeof value === 'boolean') return { boolValue: value };
  if (Array.isArray(value)) return { listValue: { values: value.map(structValue) } };
  return { structValue: struct(value as object) };
}
