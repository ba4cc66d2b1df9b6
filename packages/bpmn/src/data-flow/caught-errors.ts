/** Finds the error events that can catch an error of an element. */
import type { ExecutableProcess, ProcessElement } from '../model/elements.js';
import type { CatchEventDefinition } from '../model/event-definition.js';
import { isInterruptingHandler } from '../model/skipped-error-events.js';

/**
 * Groups the call activities by the ID of the process that they call. Calls whose process ID is an expression have the key
 * `undefined`.
 */
export function callersByProcessId(
  processes: readonly ExecutableProcess[],
): ReadonlyMap<string | undefined, readonly ProcessElement[]> {
  const calls = processes
    .flatMap(({ elements }) => elements)
    .filter((element) => element.elementType === 'CALL_ACTIVITY');
  return Map.groupBy(calls, ({ processId }) => (processId.kind === 'static' ? processId.text : undefined));
}

/**
 * Returns the error codes that are caught at these elements or in their enclosing scopes, innermost first. The empty code catches
 * every error.
 */
export function caughtErrorCodes(
  elements: readonly ProcessElement[],
  callersOf: (processId: string) => readonly ProcessElement[],
): readonly string[] {
  return [...new Set(catchersOf(elements, 'ERROR', undefined, callersOf).map(({ code }) => code))];
}

interface Catcher {
  readonly event: ProcessElement;
  readonly code: string;
  /** The element from which the error arrives, in the same process as the catch event. */
  readonly from: ProcessElement;
}

/**
 * Returns the events that catch an error or escalation which the elements throw with the code `thrown`. The search continues into
 * the calling processes, and finds the nearest catch event on each path. If the code is undefined, all enclosing catch events of
 * the type are returned.
 */
export function catchersOf(
  elements: readonly ProcessElement[],
  type: 'ERROR' | 'ESCALATION',
  thrown: string | undefined,
  callersOf: (processId: string) => readonly ProcessElement[],
): readonly Catcher[] {
  const catchers: Catcher[] = [];
  const isKnownError = type === 'ERROR' && thrown !== undefined;
  const around = new Map(elements.map((element) => [element, element]));
  for (const [element, from] of around) {
    const handlers = 'eventSubProcesses' in element ? element.eventSubProcesses : [];
    const levels = [
      // An event sub-process does not catch its own errors.
      handlers.flatMap((each) => (thrown !== undefined && around.has(each) ? [] : each.startEvent)),
      'boundaryEvents' in element ? element.boundaryEvents : [],
    ].map((events) =>
      events.flatMap((event) => (event.eventType === type ? { event, code: codeOf(event.event), from } : [])),
    );
    const [nearest] = levels.flatMap((level) =>
      [thrown, ''].flatMap((wanted) => level.filter(({ code }) => code === wanted)),
    );
    if (thrown === undefined) catchers.push(...levels.flat());
    if (thrown !== undefined && nearest !== undefined) catchers.push(nearest);
    else if ('flowScope' in element && !(isKnownError && isInterruptingHandler(element)))
      around.set(element.flowScope, from);
    else for (const call of callersOf(processOf(element).id)) around.set(call, call);
  }
  return catchers;
}

export function processOf(element: ProcessElement): ExecutableProcess {
  return 'flowScope' in element ? processOf(element.flowScope) : element;
}

function codeOf(event: CatchEventDefinition): string {
  return event.type === 'ERROR' ? event.errorCode : event.type === 'ESCALATION' ? event.escalationCode : '';
}
