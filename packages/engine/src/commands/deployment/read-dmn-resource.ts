/** Reads a DMN resource (spec 14 §2.1, §6). */
import { computesTimes } from '@grevy/bpmn';
import { readDmn, type DmnProblem } from '@grevy/dmn';
import {
  RejectedResource,
  type DmnResource,
  type ReadContext,
  type ResourceFile,
} from './deployed-resource.js';

export function readDmnResource(file: ResourceFile, context: ReadContext): DmnResource | RejectedResource {
  const { evaluation, meter, cached } = context;
  const isStored = evaluation.isStored === true;
  const { read, problems } = cached(['dmn', isStored], () => {
    const found: DmnProblem[] = [];
    const onProblem = (problem: DmnProblem) => found.push(problem);
    return { read: readDmn(file.resource, { onProblem, meter, isStored }), problems: found };
  });
  if (!read.ok) {
    const named = read.kind === 'UNEXPECTED' ? `'${file.resourceName}': ${read.failure}` : read.failure;
    return new RejectedResource(named, problems);
  }
  meter.elements(read.model.decisions.length);
  const resource: DmnResource = {
    kind: 'dmn',
    ...file,
    model: read.model,
    computesTimes: cached(['times'], () => computesTimes(file.resource)),
  };
  return findDuplicateId(resource, context) ?? resource;
}

/** Finds an id that an earlier DMN file of the deployment also uses. The schema already ensures uniqueness within one file. */
function findDuplicateId({ resourceName, model }: DmnResource, { earlier, meter }: ReadContext) {
  const graphs = earlier.filter((resource) => resource.kind === 'dmn');
  const sameGraph = graphs.find((graph) => graph.model.id === model.id);
  if (sameGraph !== undefined) {
    return duplicateId('decision requirements', model.id, sameGraph.resourceName, resourceName);
  }
  const owners = new Map<string, DmnResource | undefined>(model.decisions.map(({ id }) => [id, undefined]));
  for (const graph of graphs) {
    meter.lookups(graph.model.decisions.length);
    for (const { id } of graph.model.decisions) if (owners.has(id)) owners.set(id, graph);
  }
  for (const [id, owner] of owners) {
    if (owner !== undefined) return duplicateId('decision', id, owner.resourceName, resourceName);
  }
  return undefined;
}

function duplicateId(kind: string, id: string, earlierName: string, name: string): RejectedResource {
  const message =
    `Expected the ${kind} ids to be unique within a deployment but found a duplicated id '${id}' ` +
    `in the resources '${earlierName}' and '${name}'.`;
  return new RejectedResource(message, [{ message, elementId: id }]);
}
