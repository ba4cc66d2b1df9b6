/** Which processes the call activities of a simulation call. */
import type { CallActivity, ExecutableProcess, ProcessElement } from '@grevy/bpmn';

/** The ids of the other processes that a process calls by a fixed id. */
export function calledProcesses(process: ExecutableProcess): readonly string[] {
  return callActivities(process).flatMap(({ processId }) =>
    processId.kind === 'static' && processId.text !== process.id ? [processId.text] : [],
  );
}

/**
 * Returns the process ids that a simulation may choose for a call activity whose target is an expression. Processes that
 * themselves lead to such a call activity are excluded, because they could recurse forever. So are those without a none start
 * event, which cannot be called.
 */
export function dynamicCallTargets(processes: readonly ExecutableProcess[]): readonly string[] {
  const callers = new Set(
    processes.filter((process) => callActivities(process).some(({ processId }) => processId.kind === 'feel')),
  );
  // Iterating over a set also visits what is added meanwhile, so this finds the indirect callers.
  for (const { id } of callers) {
    for (const process of processes) if (calledProcesses(process).includes(id)) callers.add(process);
  }
  return processes
    .filter(
      (process) => !callers.has(process) && process.startEvents.some(({ event }) => event.type === 'NONE'),
    )
    .map(({ id }) => id);
}

function callActivities({ elements }: ExecutableProcess): readonly CallActivity[] {
  return elements.filter(
    (element: ProcessElement): element is CallActivity => element.elementType === 'CALL_ACTIVITY',
  );
}
