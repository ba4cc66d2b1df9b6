/** Derives from a record's value type which process instance owns the record, and which components consume it. */
import type { Key } from './key.js';
import type { AnyRecord } from './record.js';
import {
  VALUE_TYPE_NAMES,
  valueTypeDescription,
  type Consumer,
  type VALUE_TYPES,
  type ValueType,
} from './value-types.js';

type Descriptions = typeof VALUE_TYPES;

type OwnedValueType = {
  [V in ValueType]: Descriptions[V]['owner'] extends 'instance' ? V : never;
}[ValueType];

/** The value types whose records the consumer `C` handles, according to `VALUE_TYPES`. */
export type ValueTypeFor<C extends Consumer> = {
  [V in ValueType]: C extends Descriptions[V]['consumers'][number] ? V : never;
}[ValueType];

export type RecordFor<C extends Consumer> = Extract<AnyRecord, { readonly valueType: ValueTypeFor<C> }>;

/**
 * Returns a type guard for the records that the consumer handles, so that a `switch` over their value types can be exhaustive.
 */
export function consumerFilter<C extends Consumer>(
  consumer: C,
): (record: AnyRecord) => record is RecordFor<C> {
  const valueTypes = new Set(
    VALUE_TYPE_NAMES.filter((name) => valueTypeDescription(name).consumers.includes(consumer)),
  );
  return (record): record is RecordFor<C> => valueTypes.has(record.valueType);
}

/**
 * Returns the key of the process instance that a record belongs to, or undefined if records of this value type do not belong to
 * process instances.
 */
export function owningInstanceOf(record: AnyRecord): Key | undefined {
  return isOwned(record) ? record.value.processInstanceKey : undefined;
}

function isOwned(record: AnyRecord): record is Extract<AnyRecord, { readonly valueType: OwnedValueType }> {
  return valueTypeDescription(record.valueType).owner === 'instance';
}
