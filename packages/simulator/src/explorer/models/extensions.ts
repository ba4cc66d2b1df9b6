/** Generates random Zeebe extensions for elements: task definitions, listeners, variable mappings and loops. */
import type { ModelElement } from '../../model-language.js';
import { CANDIDATE_GROUPS, USERNAMES } from '../steps/identity-names.js';
import type { Drawing } from './drawing.js';
import { CONDITIONS } from './event-definitions.js';
import {
  BUSINESS_IDS,
  DECISION_ID,
  FORM_ID,
  IMITATED_SECRET_VARIABLE,
  JOB_TYPES,
  LISTENER_TYPES,
  SCRIPT_ID,
  SECRET_NAME,
  SECRET_VARIABLE,
  VERSION_TAGS,
} from './names.js';
import { type Attributes, isActivity, isEventSubProcess, setAttributes } from './process-graph.js';

/**
 * Expressions for job types that cause incidents. `=missing()` always fails, and `=item` fails until the variable `item` is a
 * string.
 */
const FAILING_JOB_TYPES = ['=missing()', '=missing()', '=item'];

const TASK_EVENTS = ['creating', 'assigning', 'updating', 'completing', 'canceling'];
const EMBEDDED_FORM = 'embedded';

function drawJobType({ dice }: Drawing, types: readonly string[], feature: string): string {
  return dice.oneOf(dice.uses(feature, 0.35) ? FAILING_JOB_TYPES : types);
}

function drawBinding({ dice, isModern }: Drawing): Attributes {
  if (!isModern || !dice.uses('bindings', 0.7)) return {};
  const binding = dice.oneOf(['latest', 'deployment', 'deployment', 'versionTag']);
  return { binding, versionTag: binding === 'versionTag' ? dice.oneOf(VERSION_TAGS) : undefined };
}

export function drawJob(drawing: Drawing): Attributes {
  const { dice } = drawing;
  return {
    type: drawJobType(drawing, JOB_TYPES, 'failing job types'),
    retries: dice.oneOf([undefined, undefined, '1', '=x']),
    'header.region': dice.chance(0.2) ? 'north' : undefined,
    jobPriority: dice.uses('job priorities', 0.6) ? dice.oneOf(['5', '-5', '=x']) : undefined,
    ...(dice.uses('secrets', 0.5) && drawSecrets(drawing)),
  };
}

function drawSecrets({ dice }: Drawing): Attributes {
  return {
    [`in.${SECRET_VARIABLE}`]: `=camunda.secrets.${dice.chance(0.8) ? SECRET_NAME : 'MISSING'}`,
    [`in.${IMITATED_SECRET_VARIABLE}`]: `="camunda." + "secrets.${SECRET_NAME}"`,
  };
}

export function drawServiceTask(drawing: Drawing): Attributes {
  const isLinked = drawing.isModern && drawing.dice.uses('linked resources', 0.3);
  return { ...drawJob(drawing), ...(isLinked ? { 'links.script': SCRIPT_ID, ...drawBinding(drawing) } : {}) };
}

export function drawScriptTask(drawing: Drawing): Attributes {
  const { dice } = drawing;
  if (dice.chance(0.2)) return drawJob(drawing);
  const script = dice.oneOf(['=x + 1', '=not(paid)', '=assert(x, x != 3)', '=camunda.vars.env.limit']);
  return { script, result: script.includes('paid') ? 'paid' : 'x' };
}

export function drawBusinessRuleTask(drawing: Drawing): Attributes {
  if (drawing.dice.chance(0.2)) return drawJob(drawing);
  const { dice, isModern } = drawing;
  const isEvaluated = isModern && dice.uses('expressions as version tags', 0.3);
  const versionTag = () => dice.oneOf(['=item', ...VERSION_TAGS.map((tag) => `="${tag}"`)]);
  const binding = isEvaluated ? { binding: 'versionTag', versionTag: versionTag() } : drawBinding(drawing);
  return { decision: DECISION_ID, result: 'x', ...binding };
}

export function drawCallActivity(drawing: Drawing): Attributes {
  const { dice, callableIds, isModern } = drawing;
  const hasOwnId = isModern && dice.uses('business ids of called instances', 0.5);
  return {
    businessId: hasOwnId ? dice.oneOf([...BUSINESS_IDS, '', '=item', '=null']) : undefined,
    calls: dice.anyOf(callableIds) ?? 'undeployed',
    propagateAllChildVariables: dice.oneOf([undefined, 'true', 'false']),
    propagateAllParentVariables: dice.oneOf([undefined, undefined, 'false']),
    ...drawBinding(drawing),
  };
}

export function drawUserTask(drawing: Drawing): Attributes {
  const { dice, isModern } = drawing;
  const isNative = isModern && !dice.uses('user tasks as jobs', 0.5);
  const some = (values: readonly string[]) => (dice.chance(0.4) ? dice.oneOf(values) : undefined);
  return {
    native: isNative ? 'true' : undefined,
    assignee: some([...USERNAMES, '=item', '=started by()']),
    candidateUsers: some([...USERNAMES, USERNAMES.slice(0, 2).join(',')]),
    candidateGroups: some(CANDIDATE_GROUPS),
    dueDate: some(['2030-01-01T00:00:00Z', '=now()']),
    followUpDate: some(['2020-01-01T00:00:00Z', '2100-01-01T00:00:00Z']),
    priority: isNative ? some(['10', '80', '=x']) : undefined,
    ...(dice.uses('forms', 0.7) ? drawForm(drawing, isNative) : {}),
  };
}

function drawForm(drawing: Drawing, isNative: boolean): Attributes {
  if (drawing.dice.chance(0.5)) return { formId: FORM_ID, ...drawBinding(drawing) };
  if (isNative) return { externalReference: 'form-of-the-shop' };
  setAttributes(drawing.graph.process, { embeddedForm: EMBEDDED_FORM });
  return { formKey: `camunda-forms:bpmn:${EMBEDDED_FORM}` };
}

export function drawAdHocSettings(drawing: Drawing): Attributes {
  const { dice } = drawing;
  const output = dice.chance(0.3) ? { outputCollection: 'results', outputElement: '=x' } : {};
  if (dice.chance(0.4)) return { ...drawJob(drawing), ...output };
  return {
    activeElements: dice.chance(0.6) ? '=adHocSubProcessElements.elementId' : undefined,
    completionCondition: dice.chance(0.5) ? dice.oneOf(CONDITIONS) : undefined,
    cancelRemainingInstances: dice.oneOf([undefined, 'false']),
    ...output,
  };
}

export function drawLoop({ dice }: Drawing): Attributes {
  return {
    'loop.inputCollection': dice.oneOf(['=items', '=items', '=[1,2]']),
    'loop.inputElement': dice.oneOf([undefined, 'item', 'item', 'x']),
    'loop.sequential': dice.oneOf([undefined, 'true']),
    'loop.completionCondition': dice.chance(0.2) ? dice.oneOf(CONDITIONS) : undefined,
    ...(dice.chance(0.4) ? { 'loop.outputCollection': 'results', 'loop.outputElement': '=x' } : {}),
  };
}

/** Replaces the listeners, the mappings and the name of an element or of the process. */
export function decorate(drawing: Drawing, element: ModelElement): void {
  const { dice } = drawing;
  const listenersOf = (events: readonly string[], feature: string, probability: number) => {
    const chosen = drawing.isModern && dice.enables(feature) ? dice.someOf(events, probability) : [];
    const drawOne = (event: string) =>
      `${event}:${drawJobType(drawing, LISTENER_TYPES, 'failing listeners')}`;
    return [...new Set(chosen.map(drawOne))].join(',') || undefined;
  };
  const taskEvents = element.attributes.has('native') ? [...TASK_EVENTS, dice.oneOf(TASK_EVENTS)] : [];
  setAttributes(element, {
    name: dice.oneOf([undefined, undefined, 'Check', 'Pay']),
    listeners: listenersOf(executionEventsOf(element), 'execution listeners', 0.2),
    taskListeners: listenersOf(taskEvents, 'task listeners', 0.35),
    ...drawMappings(drawing, element),
    ...drawProperties(drawing, element),
  });
}

/** Generates extension properties for a message event. They only affect the search for message subscriptions. */
function drawProperties({ dice }: Drawing, { attributes }: ModelElement): Attributes {
  const some = (value: string) => (attributes.has('onMessage') && dice.chance(0.3) ? value : undefined);
  return {
    'property.io.camunda.tool:name': some('order'),
    'property.inbound.type': some('io.camunda:webhook:1'),
  };
}

/** Returns the execution listener events that an element supports (spec 30 §5.1 and spec 36 §5). */
function executionEventsOf({ type, attributes }: ModelElement): readonly string[] {
  if (attributes.has('compensatedBy')) return [];
  const hasStart = type !== 'startEvent' && type !== 'boundaryEvent';
  const hasEnd = !type.endsWith('Gateway') && !(type === 'endEvent' && attributes.has('error'));
  return [
    ...(hasStart ? ['start'] : []),
    ...(hasEnd ? ['end', 'end'] : []),
    ...(attributes.has('loop.inputCollection') ? ['beforeAll', 'beforeAll'] : []),
    ...(type === 'process' ? ['cancel', 'cancel', 'cancel'] : []),
  ];
}

/** Generates input and output mappings, each of which copies a variable under the same name or overwrites it with a constant. */
function drawMappings({ dice }: Drawing, element: ModelElement): Attributes {
  const hasInput = isActivity(element) || isEventSubProcess(element);
  const hasOutput = hasInput || /^(start|boundary|intermediateCatch)Event$/.test(element.type);
  const source = (isAllowed: boolean, sources: readonly string[]) => {
    if (!isAllowed || !dice.uses('mappings', 0.25)) return undefined;
    return dice.uses('failing mappings', 0.3) ? '=assert(x, x != 3)' : dice.oneOf(sources);
  };
  return {
    'in.x': source(hasInput, ['=x', '=2']),
    'in.paid': source(hasInput, ['=paid', '=false']),
    'out.x': source(hasOutput, ['=x', '=1']),
    'out.paid': source(hasOutput, ['=paid', '=true']),
  };
}
