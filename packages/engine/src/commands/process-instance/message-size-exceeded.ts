/** Raises an incident, instead of a ban, for an element whose own records do not fit into a batch (spec 10 §1.5.2). */
import { NO_KEY, type EventIntentOf, type RecordOf } from '@grevy/protocol';
import { raiseIncident } from '../../behaviours/incidents/incidents.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import { Failure } from '../../failure.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';

/**
 * Raises an incident if the error says that an element's records exceed the maximum batch size, and returns whether it did. The
 * process element itself gets no incident. Its command is retried instead, with an encoding that stores repeated values only
 * once.
 */
export function raiseMessageSizeIncident(
  processing: Processing,
  command: RecordOf<'PROCESS_INSTANCE'>,
  error: unknown,
  state: EventIntentOf<'PROCESS_INSTANCE'>,
): boolean {
  if (!(error instanceof BatchSizeExceededError) || command.value.bpmnElementType === 'PROCESS') return false;
  return stopWithSizeIncident(processing, command, state);
}

export function stopWithSizeIncident(
  processing: Processing,
  { key, value }: RecordOf<'PROCESS_INSTANCE'>,
  state: EventIntentOf<'PROCESS_INSTANCE'>,
): true {
  const instanceKey = key === NO_KEY ? processing.newKey() : key;
  processing.event('PROCESS_INSTANCE', state, instanceKey, value);
  raiseIncident(contextOf(processing, ELEMENTS, instanceKey, value), messageSizeFailure(value.elementId));
  return true;
}

export function messageSizeFailure(elementId: string): Failure {
  const message =
    `Expected to process element '${elementId}', but exceeded MAX_MESSAGE_SIZE limitation. ` +
    `If you have large or many variables consider reducing these.`;
  return new Failure('MESSAGE_SIZE_EXCEEDED', message);
}
