/** Hands a BPMN error to its catch event, whose output mappings read it with `caught error()` (spec 11 §11.11.4). */
import type { CatchEvent } from '@grevy/bpmn';
import { EMPTY_DOCUMENT, type JsonDocument } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { triggerCatchEvent } from './event-triggers.js';

interface ThrownError {
  readonly code: string;
  readonly message: string;
  /** The task or end event that has thrown the error, which may belong to a called process. */
  readonly elementId: string;
}

/**
 * Triggers an error catch event. The error's details are stored only if the event's output mappings read them, because storing
 * them for a boundary event costs an additional record.
 */
export function triggerErrorEvent(
  scope: ElementContext,
  event: CatchEvent,
  error: ThrownError,
  variables = EMPTY_DOCUMENT,
): void {
  const isStored = event.outputMappings?.readsCaughtError === true;
  triggerCatchEvent(
    scope,
    event,
    variables,
    isStored ? (JSON.stringify(error) as JsonDocument) : EMPTY_DOCUMENT,
  );
}
