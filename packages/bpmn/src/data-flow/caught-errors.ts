/** Finds the error events that can catch an error of an element. */
import type { ExecutableProcess, ProcessElement } from '../model/elements.js';
import { groupBy } from './group-by.js';

/** The call activities that call each process ID. Those whose ID is an expression are under `undefined`. */
export function callersByProcessId(
  processes: readonly ExecutableProcess[],
): ReadonlyMap<string | undefined, readonly ProcessElement[]> {
  const calls = processes
    .flatMap(({ elements }) => elements)
    .filter((element) => element.elementType === 'CALL_ACTIVITY');
  return groupBy(calls, ({ processId }) => (processId.kind === 'static' ? processId.text : undefined));
}

/** The codes that are caught at these elements or around them, from the inside out. The empty code catches every error. */
export function caughtErrorCodes(
  elements: readonly ProcessElement[],
  callersOf: (processId: string) => readonly ProcessElement[],
): readonly string[] {
  const codes = new Set<string>();
  const around = new Set(elements);
  for (const element of around) {
    const events = [
      ...('eventSubProcesses' in element
        ? element.eventSubProcesses.map(({ startEvent }) => startEvent)
        : []),
      ...('boundaryEvents' in element ? element.boundaryEvents : []),
    ];
    for (const { event } of events) if (event.type === 'ERROR') codes.add(event.errorCode);
    for (const outer of 'flowScope' in element ? [element.flowScope] : callersOf(element.id))
      around.add(outer);
  }
  return [...codes];
}
