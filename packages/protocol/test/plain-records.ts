/** Records with an ordinary envelope. */
import { makeKey, type Key } from '../src/key.js';
import type { AnyRecord } from '../src/record.js';
import { VALUE_TYPES, type ValueType } from '../src/value-types.js';

/** Of the process instance. */
export const SCOPE_KEY = makeKey(1, 50);

export function recordOf(valueType: ValueType, intent: string, value: object, envelope = {}): AnyRecord {
  return {
    position: 1,
    sourceRecordPosition: -1,
    key: makeKey(1, 3),
    timestamp: 1_714_557_600_123,
    recordType: 'EVENT',
    valueType,
    intent,
    rejectionType: 'NULL_VAL',
    rejectionReason: '',
    brokerVersion: '8.3.13',
    partitionId: 1,
    authorizedTenants: ['<default>'],
    recordVersion: 1,
    value: VALUE_TYPES[valueType].value.create(value),
    processedInBatch: false,
    ...envelope,
  };
}

export function variableRecord(intent: string, scopeKey: Key, name: string, value: string, envelope = {}) {
  const owner = { processInstanceKey: SCOPE_KEY, processDefinitionKey: makeKey(1, 1) };
  return recordOf('VARIABLE', intent, { ...owner, scopeKey, name, value }, envelope);
}
