/**
 * Explains why an error that leaves an interrupting event sub-process skips the rest of its process and goes to the call activity
 * (spec 11 §11.11). The incident and `grevy check` share this text.
 */
import type { BoundaryEvent, EventSubProcess, FlowScope, ProcessElement, StartEvent } from './elements.js';

export interface SkippedErrorEvent {
  readonly event: BoundaryEvent | StartEvent;
  /** The code that the event catches. The empty code catches every error. */
  readonly code: string;
}

export function isInterruptingHandler(element: ProcessElement): element is EventSubProcess {
  return element.elementType === 'EVENT_SUB_PROCESS' && element.startEvent.interrupting;
}

/**
 * Returns the error events that an error from the event sub-process skips. They are ordered from the innermost scope outwards,
 * with a catch-all event last in each scope.
 */
export function errorEventsSkippedBy(handler: EventSubProcess): readonly SkippedErrorEvent[] {
  const scopes: FlowScope[] = [handler.flowScope];
  for (const scope of scopes) if ('flowScope' in scope) scopes.push(scope.flowScope);
  return scopes.flatMap((scope, depth) => {
    // Leave out two kinds of event sub-process, which no user expects to catch the error: the siblings of the interrupting
    // `handler`, and those that enclose the throwing element.
    const handlers = depth > 0 && 'eventSubProcesses' in scope ? scope.eventSubProcesses : [];
    const starts = handlers.filter((each) => each !== scopes[depth - 1]).map(({ startEvent }) => startEvent);
    return [...starts, ...('boundaryEvents' in scope ? scope.boundaryEvents : [])]
      .flatMap((event) => (event.event.type === 'ERROR' ? { event, code: event.event.errorCode } : []))
      .sort((a, b) => Number(a.code === '') - Number(b.code === ''));
  });
}

/**
 * Returns a message that explains why an error thrown from an interrupting event sub-process is not caught by an error event with
 * a matching code, and suggests a fix. Returns undefined if the error skips no such event.
 */
export function whyErrorIsNotCaught(handler: EventSubProcess, errorCode: string): string | undefined {
  const skipped = errorEventsSkippedBy(handler).find(({ code }) => code === '' || code === errorCode);
  if (skipped === undefined) return undefined;
  const scope = handler.flowScope;
  const call = `the content of '${scope.id}' into a called process, whose errors reach the call activity.`;
  // An escalation is suggested only if a boundary event on the interrupted scope could catch it. That excludes a multi-instance
  // activity, whose boundary events belong to the multi-instance body.
  const takesEscalation = 'boundaryEvents' in scope && scope.flowScope.elementType !== 'MULTI_INSTANCE_BODY';
  const remedy = takesEscalation
    ? `Throw an escalation instead and catch it with a boundary event on '${scope.id}', or move ${call}`
    : `Move ${call}`;
  return (
    `'${skipped.event.id}' cannot catch this error, because an error that leaves the interrupting event sub-process '${handler.id}' ` +
    `skips all other error events of its process. ${remedy}`
  );
}
