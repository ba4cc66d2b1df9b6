/** Tells at which stage of its life cycle an element evaluates each expression, creates each job and writes each variable. */
import type { JobDefinition } from '../model/job-definition.js';
import type { Stage } from './control-flow.js';
import {
  startsProcess,
  throwsEvent,
  type Assignment,
  type ElementData,
  type ModelText,
} from './element-data.js';

export const WRITE_STAGES: Readonly<Record<Assignment['kind'], Stage>> = {
  item: 'item',
  input: 'input',
  script: 'result',
  decision: 'result',
  output: 'output',
  collection: 'exit',
};

/**
 * Returns the stage of its life cycle at which an element evaluates an expression. Returns undefined if the expression is not
 * evaluated with the variables of an instance.
 */
export function stageOfText(by: ElementData, { xml, name }: ModelText): Stage | undefined {
  const { element, process } = by;
  if (element.elementType === 'SEQUENCE_FLOW')
    return 'defaultFlow' in element.source && !element.isDefault ? 'entry' : undefined;
  if (xml.localName === 'input') return 'item';
  if (xml.localName === 'output') return 'result';
  if (xml.attribute('eventType') === 'end') return 'output';
  if (element === process || startsProcess(by) || (xml.localName === 'subscription' && throwsEvent(by)))
    return undefined;
  if (name === 'inputCollection' || xml.attribute('eventType') === 'beforeAll') return 'loop';
  return name === 'outputElement' || name === 'completionCondition'
    ? (element.listeners.end.at(-1) ?? 'output')
    : 'active';
}

/**
 * Whether the text is the correlation key of a boundary event in an older model. Such a key cannot see the activity's local
 * variables.
 */
export function correlatesOutsideOfActivity({ element }: ElementData, { name }: ModelText): boolean {
  return 'attachedTo' in element && name === 'correlationKey' && !element.correlatesInActivityScope;
}

/**
 * Returns the stage of the element's life cycle at which a job runs, which determines the variables that the job sees. An
 * execution listener also writes its variables to that stage's scope.
 */
export function stageOfJob({ element }: ElementData, job: JobDefinition): Extract<Stage, string> {
  if (element.elementType === 'SEQUENCE_FLOW') return 'entry';
  if (element.listeners.start.includes(job)) return 'input';
  if (element.listeners.end.includes(job)) return 'output';
  if ('flowScope' in element && element.flowScope.listeners.start.includes(job)) return 'loop';
  return 'task' in element && element.task.listeners.completing.includes(job) ? 'result' : 'active';
}

/**
 * Returns whether a job is an execution listener, which the analysis treats as a separate step of its element. Later steps can
 * read the variables that such a listener writes.
 */
export function isOwnStage(by: ElementData, job: JobDefinition): boolean {
  return !['active', 'result'].includes(stageOfJob(by, job));
}
