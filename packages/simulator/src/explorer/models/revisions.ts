/** The edits that are only applied to later versions of a process. They remove, move or change existing elements. */
import type { ModelElement } from '../../model-language.js';
import type { Drawing } from './drawing.js';
import { atFlow, type Edit } from './edits.js';
import { DEFINITION_ATTRIBUTES, drawEventDefinition, type EventPosition } from './event-definitions.js';
import { decorate, drawJob, drawUserTask } from './extensions.js';
import { isActivity, isBrake, setAttributes } from './process-graph.js';

export const REVISIONS: readonly Edit[] = [remove, move, redefineEvent, redefineTask, redecorate];

function drawElement({ dice, graph }: Drawing, fits: (element: ModelElement) => boolean) {
  return dice.anyOf(graph.elements.filter((element) => !isBrake(element) && fits(element)));
}

function remove(drawing: Drawing): void {
  const element = drawElement(drawing, ({ type }) => type !== 'endEvent');
  if (element !== undefined) drawing.graph.remove(element);
}

/** Moves a task to another flow, which may lie in another scope. */
function move(drawing: Drawing): void {
  const { graph } = drawing;
  const hasBoundaryEvent = (id: string) =>
    graph.elements.some((each) => each.attributes.get('attachedTo') === id);
  const task = drawElement(
    drawing,
    (each) => isActivity(each) && each.children.length === 0 && !hasBoundaryEvent(each.id),
  );
  if (task === undefined || !graph.bypass(task)) return;
  graph.remove(task);
  atFlow(drawing, (flow, scope) => {
    scope.children.push(task);
    graph.insert(flow, task);
  });
}

function redefineEvent(drawing: Drawing): void {
  const event = drawElement(
    drawing,
    ({ type, attributes }) =>
      /^(start|boundary|intermediateCatch)Event$/.test(type) &&
      DEFINITION_ATTRIBUTES.some((name) => attributes.has(name)),
  );
  if (event === undefined) return;
  for (const name of DEFINITION_ATTRIBUTES) event.attributes.delete(name);
  setAttributes(event, drawEventDefinition(drawing, positionOf(event)));
}

function positionOf({ type, attributes }: ModelElement): EventPosition {
  const interrupts = attributes.get('cancelActivity') ?? attributes.get('interrupting');
  if (interrupts !== undefined) return interrupts === 'true' ? 'interrupting' : 'nonInterrupting';
  return type === 'startEvent' ? 'start' : 'catch';
}

/** Replaces the settings of a random task. A user task may switch between job-based and native. */
function redefineTask(drawing: Drawing): void {
  const task = drawElement(drawing, ({ type }) => type === 'userTask' || type === 'serviceTask');
  if (task === undefined) return;
  for (const name of task.attributes.keys())
    if (!/^(loop\.|forCompensation)/.test(name)) task.attributes.delete(name);
  setAttributes(task, task.type === 'userTask' ? drawUserTask(drawing) : drawJob(drawing));
  decorate(drawing, task);
}

function redecorate(drawing: Drawing): void {
  const element = drawElement(
    drawing,
    ({ attributes }) => attributes.has('listeners') || attributes.has('taskListeners'),
  );
  decorate(drawing, element ?? drawing.graph.process);
}
