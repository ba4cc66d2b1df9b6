/** Throwing an error (spec 11 §11.11): the event never completes; the scope that catches the error terminates it. */
import type { ErrorThrowDefinition } from '@grevy/bpmn';
import { EMPTY_DOCUMENT } from '@grevy/protocol';
import {
  findErrorCatchEvent,
  isCaught,
  uncaughtErrorMessage,
  type Caught,
} from '../../behaviours/events/catch-event-search.js';
import { canTriggerElement, triggerCatchEvent } from '../../behaviours/events/event-triggers.js';
import { evaluateString } from '../../behaviours/variables/expressions.js';
import { Failure, isFailure } from '../../failure.js';
import type { ElementProcessor } from '../element.js';
import { contextOfInstance } from '../transitions.js';
import type { ThrowEvent } from './throw-event.js';

export const throwError: ElementProcessor<ThrowEvent<ErrorThrowDefinition>, Caught> = {
  evaluate({ processing, element, key, value }) {
    const code = evaluateString(processing, element.event.errorCode, key);
    if (isFailure(code)) return code;
    const found = findErrorCatchEvent(processing.state, code, value.flowScopeKey);
    if (isCaught(found)) return found;
    return new Failure('UNHANDLED_ERROR_EVENT', uncaughtErrorMessage(code, '', found.availableCodes));
  },

  afterActivated(context, { instance, event }) {
    if (canTriggerElement(context.processing, instance, event.id)) {
      triggerCatchEvent(contextOfInstance(context, instance), event, EMPTY_DOCUMENT);
    }
    return 'wait';
  },
};
