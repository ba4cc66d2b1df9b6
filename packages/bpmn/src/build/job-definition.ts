/** Reads `zeebe:taskDefinition`, `zeebe:taskHeaders` and the user task extensions (spec 10 §5.5). */
import type { XmlElement } from '@grevy/xml';
import { extensionOf, isZeebe } from '../document/bpmn-document.js';
import { featureOf8_10, type Semantics } from '../document/semantics.js';
import { isFeel, numeric, staticExpression } from '../expression/expression-compiler.js';
import { feelListOf, staticListItems } from '../expression/static-list.js';
import type { Expression } from '../model/expression.js';
import {
  USER_TASK_JOB_TYPE,
  type JobDefinition,
  type TaskHeader,
  type UserTaskDefinition,
  type UserTaskForm,
} from '../model/job-definition.js';
import { bindingOf } from './bindings.js';
import type { ModelExpressions } from './model-expressions.js';

const DEFAULT_RETRIES = '3';
const USER_TASK_RETRIES = '1';
const JOB_PRIORITIES = featureOf8_10('job priorities');

export function jobDefinition(
  element: XmlElement,
  expressions: ModelExpressions,
  semantics: Semantics,
): JobDefinition {
  const definition = extensionOf(element, 'taskDefinition');
  return {
    type: expressions.attribute(definition, 'type'),
    retries: numeric(expressions.attribute(definition, 'retries', DEFAULT_RETRIES)),
    priority: jobPriority(element, expressions, semantics),
    headers: taskHeaders(element),
    userTask: undefined,
    linkedResources: [],
  };
}

/**
 * Reads the job definition of a listener.
 * @param headers the task headers of the listener's element, merged with the listener's own headers
 */
export function listenerJobDefinition(
  listener: XmlElement,
  headers: readonly TaskHeader[],
  expressions: ModelExpressions,
): JobDefinition {
  return {
    type: expressions.attribute(listener, 'type'),
    retries: numeric(expressions.attribute(listener, 'retries', DEFAULT_RETRIES)),
    headers,
    userTask: undefined,
    linkedResources: [],
  };
}

/** Reads the `zeebe:jobPriorityDefinition` of a process or of an element with a task definition (spec 36 §3). */
export function jobPriority(
  element: XmlElement,
  expressions: ModelExpressions,
  semantics: Semantics,
): Expression | undefined {
  const priority = extensionOf(element, 'jobPriorityDefinition')?.attribute('priority')?.trim();
  return priority && semantics.enables(JOB_PRIORITIES) ? numeric(expressions.read(priority)) : undefined;
}

export function userTaskJobDefinition(
  element: XmlElement,
  expressions: ModelExpressions,
  semantics: Semantics,
): JobDefinition {
  return {
    type: staticExpression(USER_TASK_JOB_TYPE),
    retries: numeric(staticExpression(USER_TASK_RETRIES)),
    headers: taskHeaders(element),
    userTask: userTaskDefinition(element, expressions, semantics),
    linkedResources: [],
  };
}

export function taskHeaders(element: XmlElement): readonly TaskHeader[] {
  return headersIn(extensionOf(element, 'taskHeaders'));
}

/**
 * Reads the task headers, and skips those with an empty key or value.
 * @param list a `zeebe:taskHeaders` element
 */
export function headersIn(list: XmlElement | undefined): readonly TaskHeader[] {
  const headers = list?.children.filter((child) => isZeebe(child, 'header')) ?? [];
  return headers.flatMap((header) => {
    const key = header.attribute('key');
    const value = header.attribute('value');
    return key && value ? [{ key, value }] : [];
  });
}

export function userTaskDefinition(
  element: XmlElement,
  expressions: ModelExpressions,
  semantics: Semantics,
): UserTaskDefinition {
  const assignment = extensionOf(element, 'assignmentDefinition');
  const schedule = extensionOf(element, 'taskSchedule');
  return {
    assignee: expressions.optional(assignment, 'assignee'),
    candidateGroups: listExpression(assignment?.attribute('candidateGroups'), expressions),
    candidateUsers: listExpression(assignment?.attribute('candidateUsers'), expressions),
    dueDate: expressions.optional(schedule, 'dueDate'),
    followUpDate: expressions.optional(schedule, 'followUpDate'),
    form: userTaskForm(extensionOf(element, 'formDefinition'), expressions, semantics),
  };
}

function listExpression(text: string | undefined, expressions: ModelExpressions): Expression | undefined {
  if (!text) return undefined;
  return isFeel(text)
    ? expressions.read(text)
    : expressions.feelText(feelListOf(staticListItems(text) ?? []));
}

function userTaskForm(
  form: XmlElement | undefined,
  expressions: ModelExpressions,
  semantics: Semantics,
): UserTaskForm | undefined {
  const formKey = form?.attribute('formKey');
  if (formKey) return { kind: 'formKey', formKey };
  const formId = expressions.optional(form, 'formId');
  if (formId !== undefined && formId.text.trim() !== '')
    return { kind: 'formId', formId, binding: bindingOf(form, semantics) };
  const reference = expressions.optional(form, 'externalReference');
  return reference && { kind: 'externalReference', reference };
}
