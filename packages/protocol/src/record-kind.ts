/** A record kind is a combination of record type, value type and intent. This file looks up kinds by their stored numbers. */
import { isIntentShownIn } from './record-format/record-in-format.js';
import { RECORD_TYPES, type RecordEnvelope } from './record.js';
import type { AnyObjectSchema } from './schema/description.js';
import { RECORD_FORMATS, type RecordFormat } from './schema/since.js';
import { intentByNumber, valueTypeById, valueTypeDescription } from './value-types.js';

/** A combination of record type, value type and intent. Each combination has only one such object. */
export type RecordKind = Pick<RecordEnvelope, 'recordType' | 'valueType' | 'intent'> & {
  readonly valueTypeId: number;
  /** The schema of the record's value. */
  readonly schema: AnyObjectSchema;
  /** The record formats that include this value type and intent. */
  readonly formats: readonly RecordFormat[];
};

/** The cached kinds, indexed by the ID of the value type and then by `RECORD_TYPES.length * intent + record type`. */
const kinds: (RecordKind | undefined)[][] = [];

/** Returns the kind with these stored numbers, or undefined if the value type or the intent is unknown. */
export function recordKind(
  recordTypeId: number,
  valueTypeId: number,
  intentNumber: number,
): RecordKind | undefined {
  return (
    kinds[valueTypeId]?.[RECORD_TYPES.length * intentNumber + recordTypeId] ??
    newKind(recordTypeId, valueTypeId, intentNumber)
  );
}

function newKind(recordTypeId: number, valueTypeId: number, intentNumber: number): RecordKind | undefined {
  const recordType = RECORD_TYPES[recordTypeId];
  const valueType = valueTypeById(valueTypeId);
  const intent = valueType && intentByNumber(valueType, intentNumber);
  if (recordType === undefined || valueType === undefined || intent === undefined) return undefined;
  const { value: schema } = valueTypeDescription(valueType);
  const formats = RECORD_FORMATS.filter((format) => isIntentShownIn(format, valueType, intent));
  const kind: RecordKind = { recordType, valueType, intent, valueTypeId, schema, formats };
  const ofValueType = (kinds[valueTypeId] ??= []);
  ofValueType[RECORD_TYPES.length * intentNumber + recordTypeId] = kind;
  return kind;
}
