/** The process element itself: the topmost scope of a process instance (spec 10 §3, spec 11 §11.7). */
import type { ExecutableProcess } from '@grevy/bpmn';
import {
  completeCallingActivity,
  continueCallingActivity,
} from '../behaviours/activities/called-processes.js';
import { deleteHistoryIfDraining } from '../behaviours/instances/drained-history.js';
import { startNextListener } from '../behaviours/jobs/execution-listeners.js';
import { resolveElementIncident } from '../behaviours/incidents/incidents.js';
import {
  messageLockOf,
  startByBufferedMessage,
  startByBufferedMessageWithId,
} from '../behaviours/messages/message-start-events.js';
import { answerAwaitedResult } from '../behaviours/instances/process-results.js';
import { activateTriggeredStartEvent, triggeredStartEvent } from '../behaviours/instances/process-starts.js';
import { invariant } from '../failure.js';
import type { MessageStartLock } from '../state/message-start-event-subscriptions.js';
import { scopeHooks } from './container.js';
import type { ContainerProcessor, ElementContext } from './element.js';
import { activateChild, writeTerminated } from './transitions.js';

export const process: ContainerProcessor<ExecutableProcess> = {
  subscribes: 'byStartEvent',

  afterActivated(context) {
    const { noneStartEvent, startEvents } = context.element;
    const started = triggeredStartEvent(context, startEvents);
    if (started !== undefined) {
      activateTriggeredStartEvent(context, started.event, started.trigger);
      return 'wait';
    }
    invariant(
      noneStartEvent !== undefined,
      'Expected to activate the none start event of the process but not found.',
    );
    activateChild(context, noneStartEvent);
    return 'wait';
  },

  beforeCompleted(context) {
    answerAwaitedResult(context);
    const lock = messageLockOf(context);
    return () => {
      deleteHistoryIfDraining(context.processing, context.value);
      completeCallingActivity(context);
      startWaitingInstances(context, lock);
    };
  },

  ...scopeHooks((context) => {
    if (!startNextListener(context, 'cancel')) endTerminatingProcess(context);
  }),
};

/** Ends a terminating process that has no child left, and whose `cancel` listeners are done or skipped. */
export function endTerminatingProcess(context: ElementContext): void {
  const lock = messageLockOf(context);
  resolveElementIncident(context.processing, context.key);
  writeTerminated(context);
  continueCallingActivity(context);
  startWaitingInstances(context, lock);
}

/** Lets buffered messages start instances with the correlation key and the business id that an ended instance has freed. */
function startWaitingInstances(context: ElementContext, lock: MessageStartLock | undefined): void {
  if (lock !== undefined) startByBufferedMessage(context, lock);
  startByBufferedMessageWithId(context.processing, context.value);
}
