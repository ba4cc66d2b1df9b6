/**
 * The random edits that extend a process, one for each element type. An edit does nothing if the process has no suitable place
 * for it.
 */
import type { BpmnElementType } from '@grevy/bpmn';
import type { ModelElement, ModelFlow } from '../../model-language.js';
import type { Drawing } from './drawing.js';
import { CONDITIONS, drawEventDefinition, thrownMessage } from './event-definitions.js';
import {
  decorate,
  drawAdHocSettings,
  drawBusinessRuleTask,
  drawCallActivity,
  drawJob,
  drawLoop,
  drawScriptTask,
  drawServiceTask,
  drawUserTask,
} from './extensions.js';
import { MESSAGE_NAMES, VERSION_TAGS } from './names.js';
import { type Attributes, elementsIn, isActivity, isAdHoc, isBrake, setAttributes } from './process-graph.js';

export type Edit = (drawing: Drawing) => void;

/** The edit for each element type, with the weight that it has if the seed enables it. */
export const EDITS: Readonly<Record<BpmnElementType, readonly [weight: number, edit: Edit]>> = {
  PROCESS: [1, describeProcess],
  TASK: [0.5, inserting('task')],
  MANUAL_TASK: [0.5, inserting('manualTask')],
  SERVICE_TASK: [2, inserting('serviceTask', drawServiceTask)],
  USER_TASK: [4, inserting('userTask', drawUserTask)],
  SCRIPT_TASK: [1, inserting('scriptTask', drawScriptTask)],
  BUSINESS_RULE_TASK: [1, inserting('businessRuleTask', drawBusinessRuleTask)],
  SEND_TASK: [1, inserting('sendTask', drawSendTask)],
  RECEIVE_TASK: [1, inserting('receiveTask', drawReceiveTask)],
  CALL_ACTIVITY: [3, insertCallActivity],
  SUB_PROCESS: [3, insertSubProcess],
  EVENT_SUB_PROCESS: [3, addEventSubProcess],
  AD_HOC_SUB_PROCESS: [2, insertAdHocSubProcess],
  AD_HOC_SUB_PROCESS_INNER_INSTANCE: [1, addAdHocPath],
  MULTI_INSTANCE_BODY: [3, makeMultiInstance],
  START_EVENT: [3, addStartEvent],
  INTERMEDIATE_CATCH_EVENT: [2, inserting('intermediateCatchEvent', (d) => drawEventDefinition(d, 'catch'))],
  INTERMEDIATE_THROW_EVENT: [2, insertThrowEvent],
  BOUNDARY_EVENT: [4, attachBoundaryEvent],
  END_EVENT: [2, defineEndEvent],
  EXCLUSIVE_GATEWAY: [1, branching('exclusiveGateway')],
  INCLUSIVE_GATEWAY: [2, branching('inclusiveGateway')],
  PARALLEL_GATEWAY: [3, branching('parallelGateway')],
  EVENT_BASED_GATEWAY: [1, insertEventBasedGateway],
  SEQUENCE_FLOW: [1, addLoop],
};

/** Adds an element with listeners and mappings. */
function add(drawing: Drawing, scope: ModelElement, type: string, attributes: Attributes = {}): ModelElement {
  const element = drawing.graph.add(scope, type, attributes);
  decorate(drawing, element);
  return element;
}

/** Adds a task at which a token waits, so that later requests find running instances. */
function addWaitingTask(drawing: Drawing, scope: ModelElement, attributes: Attributes = {}): ModelElement {
  return drawing.dice.chance(drawing.dice.enables('USER_TASK') ? 0.7 : 0.15)
    ? add(drawing, scope, 'userTask', { ...drawUserTask(drawing), ...attributes })
    : add(drawing, scope, 'serviceTask', { ...drawJob(drawing), ...attributes });
}

/**
 * Adds a path from `first` through a task to an end. If the path can run repeatedly, the task is always a service task, so that
 * the process cannot loop without a worker.
 */
export function addPath(drawing: Drawing, first: ModelElement, isRepeatable = false): void {
  const { graph } = drawing;
  const scope = graph.scopeOf(first);
  const task = isRepeatable ? graph.addBrake(scope) : addWaitingTask(drawing, scope);
  graph.connect(first, task.id);
  // An ad-hoc sub-process must not contain an end event.
  graph.connect(task, add(drawing, scope, isAdHoc(scope) ? 'intermediateThrowEvent' : 'endEvent').id);
}

/** Calls `edit` with a flow into which an element may be inserted. */
export function atFlow({ dice, graph }: Drawing, edit: (flow: ModelFlow, scope: ModelElement) => void): void {
  const flow = dice.anyOf(graph.flows.filter(({ source }) => !source.startsWith('eventBasedGateway')));
  if (flow !== undefined) edit(flow, graph.scopeOf(flow));
}

function inserting(type: string, drawAttributes: (drawing: Drawing) => Attributes = () => ({})): Edit {
  return (drawing) =>
    atFlow(drawing, (flow, scope) =>
      drawing.graph.insert(flow, add(drawing, scope, type, drawAttributes(drawing))),
    );
}

function drawActivity({ dice, graph }: Drawing): ModelElement | undefined {
  return dice.anyOf(
    graph.elements.filter(
      (each) => isActivity(each) && !isBrake(each) && !each.attributes.has('forCompensation'),
    ),
  );
}

function describeProcess(drawing: Drawing): void {
  decorate(drawing, drawing.graph.process);
  if (drawing.isModern)
    setAttributes(drawing.graph.process, { versionTag: drawing.dice.oneOf(VERSION_TAGS) });
}

function drawSendTask(drawing: Drawing): Attributes {
  const { messageThrow, ...sending } = thrownMessage(drawing);
  return { message: messageThrow, ...sending };
}

function drawReceiveTask({ dice }: Drawing): Attributes {
  return { message: dice.oneOf(MESSAGE_NAMES), correlationKey: '=key' };
}

function insertCallActivity(drawing: Drawing): void {
  if (drawing.callableIds.length > 0 || drawing.dice.chance(0.1))
    inserting('callActivity', drawCallActivity)(drawing);
}

function insertSubProcess(drawing: Drawing): void {
  atFlow(drawing, (flow, scope) => {
    const subProcess = add(drawing, scope, 'subProcess');
    addPath(drawing, add(drawing, subProcess, 'startEvent'));
    drawing.graph.insert(flow, subProcess);
  });
}

function addEventSubProcess(drawing: Drawing): void {
  const { dice, graph } = drawing;
  const isInterrupting = dice.chance(0.5);
  const handler = add(drawing, dice.oneOf(graph.scopes), 'subProcess', { triggeredByEvent: 'true' });
  const definition = drawEventDefinition(drawing, isInterrupting ? 'interrupting' : 'nonInterrupting');
  const start = add(drawing, handler, 'startEvent', { interrupting: String(isInterrupting), ...definition });
  addPath(drawing, start, !isInterrupting);
}

function insertAdHocSubProcess(drawing: Drawing): void {
  if (!drawing.isModern) return;
  atFlow(drawing, (flow, scope) => {
    const subProcess = add(drawing, scope, 'adHocSubProcess', drawAdHocSettings(drawing));
    drawing.dice.times(1, 2, () => addWaitingTask(drawing, subProcess));
    drawing.graph.insert(flow, subProcess);
  });
}

function addAdHocPath(drawing: Drawing): void {
  const subProcess = drawing.dice.anyOf(drawing.graph.scopes.filter(isAdHoc));
  if (subProcess !== undefined) addPath(drawing, add(drawing, subProcess, 'task'));
}

function makeMultiInstance(drawing: Drawing): void {
  const activity = drawActivity(drawing);
  if (activity === undefined) return;
  setAttributes(activity, drawLoop(drawing));
  decorate(drawing, activity);
}

/** Adds a start event that leads to the same element as the first start event. */
function addStartEvent(drawing: Drawing): void {
  const { graph } = drawing;
  const first = elementsIn(graph.process).find(({ type }) => type === 'startEvent');
  const flow = graph.flows.find(({ source }) => source === first?.id);
  if (flow === undefined) return;
  graph.connect(
    add(drawing, graph.process, 'startEvent', drawEventDefinition(drawing, 'start')),
    flow.target,
  );
}

function insertThrowEvent(drawing: Drawing): void {
  const { dice, graph } = drawing;
  atFlow(drawing, (flow, scope) => {
    const isLink = !isAdHoc(scope) && dice.uses('LINK events', 0.3);
    const definition = isLink ? { link: flow.id } : drawEventDefinition(drawing, 'throw');
    const event = add(drawing, scope, 'intermediateThrowEvent', definition);
    graph.insert(flow, event, isLink ? add(drawing, scope, 'intermediateCatchEvent', definition) : event);
  });
}

function attachBoundaryEvent(drawing: Drawing): void {
  const { dice, graph } = drawing;
  const activity = drawActivity(drawing);
  if (activity === undefined) return;
  if (drawing.isModern && dice.uses('COMPENSATION events', 0.4)) return addCompensation(drawing, activity);
  const isInterrupting = dice.chance(0.5);
  const event = add(drawing, graph.scopeOf(activity), 'boundaryEvent', {
    attachedTo: activity.id,
    cancelActivity: String(isInterrupting),
    ...drawEventDefinition(drawing, isInterrupting ? 'interrupting' : 'nonInterrupting'),
  });
  const onward = graph.flows.find(({ source }) => source === activity.id);
  if (isInterrupting && onward !== undefined && dice.chance(0.5)) graph.connect(event, onward.target);
  else addPath(drawing, event, !isInterrupting);
}

/**
 * Adds a compensation handler to an activity, and usually a compensation throw event after the activity. Without that event, the
 * handler runs only if another edit adds a throw event.
 */
function addCompensation(drawing: Drawing, activity: ModelElement): void {
  const { dice, graph } = drawing;
  const scope = graph.scopeOf(activity);
  const handler = addWaitingTask(drawing, scope, { forCompensation: 'true' });
  graph.add(scope, 'boundaryEvent', { attachedTo: activity.id, compensatedBy: handler.id });
  const onward = graph.flows.find(({ source }) => source === activity.id);
  if (onward === undefined || dice.chance(0.3)) return;
  graph.insert(
    onward,
    add(drawing, scope, 'intermediateThrowEvent', { compensate: dice.oneOf(['*', activity.id]) }),
  );
}

function defineEndEvent(drawing: Drawing): void {
  const event = drawing.dice.anyOf(drawing.graph.elements.filter(({ type }) => type === 'endEvent'));
  if (event === undefined) return;
  event.attributes.clear();
  setAttributes(event, drawEventDefinition(drawing, 'end'));
  decorate(drawing, event);
}

/** Returns an edit that inserts a forking gateway, two tasks, and a joining gateway of the same type. */
function branching(type: string): Edit {
  return (drawing) =>
    atFlow(drawing, (flow, scope) => {
      const { dice, graph } = drawing;
      const fork = add(drawing, scope, type);
      const join = add(drawing, scope, type);
      const hasConditions = type !== 'parallelGateway';
      for (const isDefault of [false, hasConditions && dice.chance(0.7)]) {
        const task = addWaitingTask(drawing, scope);
        const branch = graph.connect(
          fork,
          task.id,
          hasConditions && !isDefault ? dice.oneOf(CONDITIONS) : undefined,
        );
        if (isDefault) setAttributes(fork, { default: branch.id });
        graph.connect(task, join.id);
      }
      graph.insert(flow, fork, join);
    });
}

function insertEventBasedGateway(drawing: Drawing): void {
  const { graph } = drawing;
  atFlow(drawing, (flow, scope) => {
    const gateway = add(drawing, scope, 'eventBasedGateway');
    const merge = graph.add(scope, 'exclusiveGateway');
    for (const definition of [drawEventDefinition(drawing, 'catch'), { timeDuration: 'PT1M' }]) {
      const event = add(drawing, scope, 'intermediateCatchEvent', definition);
      graph.connect(gateway, event.id);
      graph.connect(event, merge.id);
    }
    graph.insert(flow, gateway, merge);
  });
}

/** Adds a gateway after an activity, with a conditional flow that leads back to the activity. */
function addLoop(drawing: Drawing): void {
  const { dice, graph } = drawing;
  const activity = drawActivity(drawing);
  const onward = graph.flows.find(({ source }) => source === activity?.id);
  if (activity === undefined || onward === undefined) return;
  const scope = graph.scopeOf(activity);
  const gateway = add(drawing, scope, 'exclusiveGateway');
  const brake = graph.addBrake(scope);
  graph.redirect(onward, gateway.id);
  setAttributes(gateway, { default: graph.connect(gateway, onward.target).id });
  graph.connect(gateway, brake.id, dice.oneOf(CONDITIONS));
  graph.connect(brake, activity.id);
}
