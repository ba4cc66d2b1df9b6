/** A banned process instance can only be terminated. The engine drops its other commands (spec 10 §1.5.4, ADR 271). */
import {
  NO_KEY,
  owningInstanceOf,
  type AnyRecord,
  type Key,
  type RecordOf,
  PLAIN_ENVELOPE,
} from '@grevy/protocol';
import { handlerOf } from '../commands/handlers.js';
import { latestEventVersion } from '../events/apply-event.js';
import { bannedRejection } from '../permissions/banned-instances.js';
import type { EngineState } from '../state/engine-state.js';
import type { EngineEnvironment } from './environment.js';
import { type AwaitedResult, type Processing, waitsOf } from './processing.js';
import type { EngineResponse } from './responses.js';

/** Returns whether the command belongs to a banned process instance, and is not to be processed. */
export function dropIfBanned(processing: Processing, command: AnyRecord): boolean {
  const { state } = processing;
  if (state.bannedInstances.size === 0) return false;
  const processInstanceKey = bannableInstanceOf(command);
  if (processInstanceKey === undefined || !state.isBanned(processInstanceKey)) return false;
  if (!processing.hasRequest) return !passesBan(state, command);
  // The command is not dropped here if its handler checks permissions. Such a handler checks the ban itself, after the tenant and
  // the permissions.
  if (handlerOf(command)?.comparesPermissions === true) return false;
  processing.rejectWith(bannedRejection(processInstanceKey));
  return true;
}

/**
 * Whether a command is processed although its process instance is banned. The termination of the instance is processed, for
 * example. Message subscription commands are processed too, so that the subscriptions close and their messages can go to other
 * instances.
 */
function passesBan(state: EngineState, { valueType, intent, value }: AnyRecord): boolean {
  switch (valueType) {
    case 'PROCESS_INSTANCE':
      if (intent === 'CONTINUE_TERMINATING_ELEMENT') return !state.hasLostDefinition(value);
      return intent === 'TERMINATE_ELEMENT' && value.bpmnElementType === 'PROCESS';
    case 'PROCESS_INSTANCE_BATCH':
      return value.isForced || value.skipsStuckListeners;
    default:
      return (
        valueType === 'MESSAGE_SUBSCRIPTION' ||
        valueType === 'PROCESS_MESSAGE_SUBSCRIPTION' ||
        valueType === 'PROCESS_INSTANCE_REPAIR'
      );
  }
}

/**
 * Returns the process instance whose ban would apply to a command. It returns undefined for the trigger of a timer start event:
 * that record names the instance that the timer started last, but does not belong to that instance.
 */
export function bannableInstanceOf(command: AnyRecord): Key | undefined {
  const isOfStartTimer = command.valueType === 'TIMER' && command.value.elementInstanceKey === NO_KEY;
  return isOfStartTimer && command.intent === 'TRIGGER' ? undefined : owningInstanceOf(command);
}

/** Builds the event with which an operator bans a process instance. The event has no source command (spec 15 §11). */
export function bannedFromOutside(
  { brokerVersion, partitionId }: EngineEnvironment,
  processInstanceKey: Key,
  position: number,
  timestamp: number,
): RecordOf<'ERROR'> {
  return {
    ...PLAIN_ENVELOPE,
    position,
    key: processInstanceKey,
    timestamp,
    recordType: 'EVENT',
    valueType: 'ERROR',
    intent: 'CREATED',
    brokerVersion,
    partitionId,
    recordVersion: latestEventVersion('ERROR', 'CREATED'),
    value: {
      exceptionMessage: 'Instance was banned from outside.',
      stacktrace: '',
      errorEventPosition: -1,
      processInstanceKey,
    },
  };
}

/** Returns the rejections for the clients that wait for the result of an instance that has been banned. */
export function resultOfBanned(
  processInstanceKey: Key,
  awaited: AwaitedResult | undefined,
): readonly EngineResponse[] {
  if (awaited?.valueType !== 'PROCESS_INSTANCE_CREATION') return [];
  const { type: rejectionType, reason } = bannedRejection(processInstanceKey);
  return waitsOf(awaited).map(({ requestId }) => ({
    kind: 'rejected',
    requestId,
    intent: 'CREATE_WITH_AWAITING_RESULT',
    rejectionType,
    reason,
  }));
}
