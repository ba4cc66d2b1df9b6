/** The types for commands that a test writes directly into the engine's log. */
import {
  NO_KEY,
  partitionOfKey,
  VALUE_TYPES,
  type AnyRecord,
  type CommandIntentOf,
  type CommandRequest,
  type InputOf,
  type JsonDocument,
  type Key,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';
import { PARTITION_ID } from './memory-partition.js';

/** The input type with plain strings in place of JSON documents, because a test's input is not validated. */
type WithTexts<Input> = {
  readonly [Field in keyof Input]: Input[Field] extends JsonDocument | undefined ? string : Input[Field];
};

export interface LogCommand<V extends ValueType = ValueType> {
  readonly valueType: V;
  readonly intent: CommandIntentOf<V>;
  /** The key of the entity that the command applies to, in the form that records use. It is omitted for a new entity. */
  readonly key?: Key;
  /** The command's value. Omitted fields get the protocol's defaults, and variables are JSON strings. */
  readonly value?: InputOf<V> | WithTexts<InputOf<V>>;
  /** The target partition. The default is the key's partition, or the first partition if there is no key. */
  readonly partitionId?: number;
  /** The tenants whose entities the command may access. The default is all tenants. */
  readonly authorizedTenants?: readonly string[];
}

/** The engine has rejected a command. The error's message is the rejection reason. */
export class CommandRefused extends Error {
  override readonly name = 'CommandRefused';
}

export function requestOfCommand<V extends ValueType>(
  { valueType, intent, key = NO_KEY, value, partitionId, authorizedTenants }: LogCommand<V>,
  tenantIds: readonly string[],
): CommandRequest<V> {
  // The cast is needed because TypeScript loses the link between a value type and its schema in this lookup.
  const schema = VALUE_TYPES[valueType].value as { create(input: InputOf<V>): ValueOf<ValueType> };
  return {
    partitionId: partitionId ?? (key === NO_KEY ? PARTITION_ID : partitionOfKey(key)),
    valueType,
    intent,
    key,
    value: schema.create((value ?? {}) as InputOf<V>) as ValueOf<V>,
    authorizedTenants: authorizedTenants ?? tenantIds,
  };
}

export function isRejectionOf(
  { valueType, intent, key }: { readonly valueType: ValueType; readonly intent: string; readonly key: Key },
  record: AnyRecord,
): boolean {
  const isRejection = record.recordType === 'COMMAND_REJECTION' && record.valueType === valueType;
  return isRejection && record.intent === intent && record.key === key;
}
