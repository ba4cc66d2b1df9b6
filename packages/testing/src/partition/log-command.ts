/** A command as a log has it, for tests that write one themselves. */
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

/** The same fields, where any text may stand for a JSON document: nobody has checked it. */
type WithTexts<Input> = {
  readonly [Field in keyof Input]: Input[Field] extends JsonDocument | undefined ? string : Input[Field];
};

export interface LogCommand<V extends ValueType = ValueType> {
  readonly valueType: V;
  readonly intent: CommandIntentOf<V>;
  /** Of the entity that the command is about, as records have it; left out for a new one. */
  readonly key?: Key;
  /** What is left out has the protocol's default. Variables are JSON texts. */
  readonly value?: InputOf<V> | WithTexts<InputOf<V>>;
  /** That of the key by default, and the first one without a key. */
  readonly partitionId?: number;
  /** Whose entities the command may touch; those of all tenants by default. */
  readonly authorizedTenants?: readonly string[];
}

/** The engine has refused a command; its message is the reason. */
export class CommandRefused extends Error {
  override readonly name = 'CommandRefused';
}

export function requestOfCommand<V extends ValueType>(
  { valueType, intent, key = NO_KEY, value, partitionId, authorizedTenants }: LogCommand<V>,
  tenantIds: readonly string[],
): CommandRequest<V> {
  // TypeScript does not follow a value type through the table.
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
