/** Commands of banned process instances are dropped without a trace (spec 10 §1.5.4). */
import {
  DEFAULT_TENANT_ID,
  NO_KEY,
  owningInstanceOf,
  type AnyRecord,
  type Key,
  type RecordOf,
} from '@grevy/protocol';
import { latestEventVersion } from '../events/appliers.js';
import type { EngineState } from '../state/engine-state.js';
import type { EngineEnvironment } from './environment.js';

/** Whether the command belongs to a banned process instance. Client commands sent by key alone are not recognised. */
export function isBanned(state: EngineState, command: AnyRecord): boolean {
  if (state.bannedInstances.size === 0) return false;
  const processInstanceKey = bannableInstanceOf(command);
  return processInstanceKey !== undefined && state.bannedInstances.has(processInstanceKey);
}

/** A repeated start timer names the instance that it has started last, but belongs to its definition. */
export function bannableInstanceOf(command: AnyRecord): Key | undefined {
  const isOfStartTimer = command.valueType === 'TIMER' && command.value.elementInstanceKey === NO_KEY;
  return isOfStartTimer && command.intent === 'TRIGGER' ? undefined : owningInstanceOf(command);
}

/** The event with which an operator bans a process instance; no command is behind it (spec 15 §11). */
export function bannedFromOutside(
  { brokerVersion, partitionId }: EngineEnvironment,
  processInstanceKey: Key,
  position: number,
  timestamp: number,
): RecordOf<'ERROR'> {
  return {
    position,
    sourceRecordPosition: -1,
    key: processInstanceKey,
    timestamp,
    recordType: 'EVENT',
    valueType: 'ERROR',
    intent: 'CREATED',
    rejectionType: 'NULL_VAL',
    rejectionReason: '',
    brokerVersion,
    partitionId,
    authorizedTenants: [DEFAULT_TENANT_ID],
    recordVersion: latestEventVersion('ERROR', 'CREATED'),
    processedInBatch: false,
    operationReference: undefined,
    value: {
      exceptionMessage: 'Instance was banned from outside.',
      stacktrace: '',
      errorEventPosition: -1,
      processInstanceKey,
    },
  };
}
