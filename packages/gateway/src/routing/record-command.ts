/** Builds the commands that name no existing entity by its key. */
import {
  type CommandIntentOf,
  type InputOf,
  NO_KEY,
  VALUE_TYPES,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';
import type { RecordCommand } from './command-sender.js';

export function newCommand<V extends ValueType>(
  valueType: V,
  intent: CommandIntentOf<V>,
  fields: InputOf<V>,
): RecordCommand<V> {
  // The cast is safe, because the value type selects both the schema and the type of its fields.
  const value = VALUE_TYPES[valueType].value.create(fields as never) as ValueOf<V>;
  return { valueType, intent, key: NO_KEY, value };
}
