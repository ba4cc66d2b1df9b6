/** Example records for testing exporters. Every field is filled, with values that can be told apart. */
import {
  DEFAULT_RECORD_FORMAT,
  isShownIn,
  LATEST_RECORD_FORMAT,
  makeKey,
  valueInFormat,
  valueTypeDescription,
  valueTypesIn,
  type AnyRecord,
  type RecordFormat,
  type RecordOf,
  type ValueType,
} from '@grevy/protocol';
import type { AnyObjectSchema, FieldKind } from '@grevy/protocol/schema';

/** The fields of an example record that a test may set. The other fields get example values. */
export type RecordDetails<V extends ValueType> = Partial<Omit<RecordOf<V>, 'valueType' | 'value'>> & {
  readonly value?: Partial<RecordOf<V>['value']>;
};

/**
 * Returns an example record, as in `exampleRecord('INCIDENT', { position: 7, value: { errorMessage: 'no such variable' } })`.
 * @param recordFormat decides which fields the value has. A value type that the format lacks gets all its fields.
 */
export function exampleRecord<V extends ValueType>(
  valueType: V,
  { value, ...details }: RecordDetails<V> = {},
  recordFormat: RecordFormat = DEFAULT_RECORD_FORMAT,
): RecordOf<V> {
  const { partitionId = 1, position = 1 } = details;
  const description = valueTypeDescription(valueType);
  const whole = exampleValue(description.value, partitionId);
  const format = isShownIn(recordFormat, description.since) ? recordFormat : LATEST_RECORD_FORMAT;
  const record = {
    position,
    sourceRecordPosition: position - 1,
    key: makeKey(partitionId, position),
    timestamp: 1_700_000_000_000 + position,
    recordType: 'EVENT',
    intent: Object.keys(description.intents)[0],
    rejectionType: 'NULL_VAL',
    rejectionReason: '',
    brokerVersion: '8.3.13',
    partitionId,
    authorizedTenants: ['<default>'],
    recordVersion: 1,
    processedInBatch: false,
    operationReference: undefined,
    ...details,
    valueType,
    value: { ...valueInFormat(format, valueType, whole), ...value },
  };
  // The cast is safe because the value was built from the value type's description, which matches its TypeScript type.
  return record as unknown as RecordOf<V>;
}

/** One record of every value type of a record format, with the positions 1, 2, 3, … */
export function exampleRecords(
  partitionId = 1,
  recordFormat: RecordFormat = DEFAULT_RECORD_FORMAT,
): readonly AnyRecord[] {
  return valueTypesIn(recordFormat).map(
    (valueType, index) =>
      exampleRecord(valueType, { position: index + 1, partitionId }, recordFormat) as AnyRecord,
  );
}

function exampleValue(schema: AnyObjectSchema, partitionId: number): object {
  return Object.fromEntries(
    schema.fields.map(([name, { kind }], index) => [name, example(kind, name, partitionId, index + 1)]),
  );
}

function example(kind: FieldKind, name: string, partitionId: number, number: number): unknown {
  switch (kind.name) {
    case 'string':
    case 'identifier':
      return `${name} ${number}`;
    case 'int':
    case 'long':
      return number;
    case 'key':
    case 'keyOrCount':
      return makeKey(partitionId, number);
    case 'boolean':
      return true;
    case 'bytes':
      return new TextEncoder().encode(name);
    case 'document':
      return `{"${name}":${number}}`;
    case 'jsonText':
      return JSON.stringify(name);
    case 'enumeration':
      return kind.names[0];
    case 'list':
      return [example(kind.element, name, partitionId, number)];
    case 'object':
      return exampleValue(kind.schema, partitionId);
    case 'variant': {
      const [first] = Object.entries(kind.variants);
      return first === undefined ? null : { type: first[0], value: exampleValue(first[1], partitionId) };
    }
  }
}
