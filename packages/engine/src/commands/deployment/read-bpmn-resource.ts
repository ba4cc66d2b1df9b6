/** Reads a BPMN resource: steps 1 to 6 of spec 10 §7.1. */
import { checkStraightThroughLoops, computesTimes, readBpmn } from '@grevy/bpmn';
import {
  RejectedResource,
  type BpmnResource,
  type ReadContext,
  type ResourceFile,
} from './deployed-resource.js';

export function readBpmnResource(file: ResourceFile, context: ReadContext): BpmnResource | RejectedResource {
  const name = file.resourceName;
  const { evaluation, meter, cached } = context;
  const {
    runtime,
    variables,
    isStored = false,
    runsUserTasksAsJobs = false,
    hasStartTimers = false,
  } = evaluation;
  const key = [name, runtime.zone, variables !== undefined, isStored, runsUserTasksAsJobs, hasStartTimers];
  const read = cached(['bpmn', ...key], () =>
    readBpmn({ name, bytes: file.resource }, { ...evaluation, meter }),
  );
  if (!read.ok) return new RejectedResource(read.block, read.problems);
  const { processes, allProcessIds, semantics } = read;
  const ids = new Set(allProcessIds);
  for (const earlier of context.earlier) {
    if (earlier.kind !== 'bpmn') continue;
    const duplicate = earlier.processes.find((process) => ids.has(process.id));
    if (duplicate === undefined) continue;
    const message = `Duplicated process id in resources '${earlier.resourceName}' and '${name}'`;
    return new RejectedResource(message, [{ message, elementId: duplicate.id }]);
  }
  const loops = context.allowsStraightThroughLoops
    ? undefined
    : cached(['loops', ...key], () => checkStraightThroughLoops(name, processes, meter));
  if (loops !== undefined) return new RejectedResource(loops.block, loops.problems);
  return {
    kind: 'bpmn',
    ...file,
    processes,
    semantics,
    computesTimes: cached(['times'], () => computesTimes(file.resource)),
  };
}
