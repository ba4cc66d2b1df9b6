/** Evaluates what a model says about a user task: for the headers of its job (spec 10 §5.5), or for a native one (spec 31 §1). */
import {
  dateTimeText,
  parseDateTime,
  RESERVED_HEADER_PREFIX,
  type Expression,
  type NativeUserTaskDefinition,
  type UserTaskDefinition,
  type UserTaskForm,
  withWarnings,
} from '@grevy/bpmn';
import { FeelDateTime, FeelLocalDateTime, isList, parseZone, type FeelValue } from '@grevy/feel';
import {
  documentFromEntries,
  jsonString,
  keyToText,
  NO_KEY,
  USER_TASK_PRIORITY,
  type DocumentEntry,
  type UserTaskAttributes,
  type UserTaskValue,
} from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { Failure, isFailure } from '../../failure.js';
import { resolveBinding } from '../activities/bindings.js';
import { resolveGroupNames } from './candidate-groups.js';
import {
  evaluateString,
  evaluateTo,
  type Evaluated,
  type EvaluationContext,
} from '../variables/expressions.js';

/** The context of a task's expressions. If `variables` is set, it replaces the variables of the element instance. */
type TaskContext = ElementContext & { readonly variables?: EvaluationContext | undefined };

export type FormReference = Pick<UserTaskValue, 'formKey' | 'externalFormReference'>;

export type UserTaskProperties = UserTaskAttributes & FormReference & Pick<UserTaskValue, 'customHeaders'>;

/**
 * Evaluates the reserved headers of a job-based user task, in the order of spec 10 §4.1. Headers with an empty value are omitted.
 */
export function evaluateUserTaskHeaders(
  context: TaskContext,
  definition: UserTaskDefinition,
): readonly DocumentEntry[] | Failure {
  const assignee = definition.assignee
    ? evaluateString(context.processing, definition.assignee, context.key, context.variables)
    : '';
  if (isFailure(assignee)) return assignee;
  const task = evaluateCandidatesAndDates(context, definition);
  if (isFailure(task)) return task;
  const form = evaluateForm(context, definition.form);
  if (isFailure(form)) return form;
  // Lists are written as valid JSON. This differs from Zeebe, which does not escape the names and so damages one such as
  // `CORP\team`.
  const list = (names: readonly string[]) => (names.length === 0 ? '' : JSON.stringify(names));
  return Object.entries({
    assignee,
    candidateGroups: list(task.candidateGroupsList),
    candidateUsers: list(task.candidateUsersList),
    dueDate: task.dueDate,
    followUpDate: task.followUpDate,
    formKey: formKeyHeaderOf(form),
  })
    .filter(([, text]) => text !== '')
    .map(([name, text]) => [RESERVED_HEADER_PREFIX + name, jsonString(text)]);
}

/** Returns the form key header of a job-based task, or an empty string if the task has no form. */
export function formKeyHeaderOf({ formKey, externalFormReference }: FormReference): string {
  return formKey === NO_KEY ? externalFormReference : keyToText(formKey);
}

export function evaluateNativeUserTask(
  context: TaskContext,
  definition: NativeUserTaskDefinition,
): UserTaskProperties | Failure {
  const assignment = evaluateAssigneeAndPriority(context, definition);
  if (isFailure(assignment)) return assignment;
  const task = evaluateCandidatesAndDates(context, definition);
  if (isFailure(task)) return task;
  const form = evaluateForm(context, definition.form);
  if (isFailure(form)) return form;
  const customHeaders = documentFromEntries(
    definition.headers.map(({ key, value }) => [key, jsonString(value)]),
  );
  return { ...assignment, ...task, ...form, customHeaders };
}

/** Evaluates the assignee and priority of a native user task. A null assignee leaves the task unassigned. */
export function evaluateAssigneeAndPriority(
  context: TaskContext,
  definition: NativeUserTaskDefinition,
): Pick<UserTaskAttributes, 'assignee' | 'priority'> | Failure {
  const { processing, key, variables } = context;
  const assignee =
    definition.assignee && evaluateTo(processing, definition.assignee, key, ['STRING', 'NULL'], variables);
  if (isFailure(assignee)) return assignee;
  const priority = evaluatePriority(context, definition.priority);
  if (isFailure(priority)) return priority;
  return { assignee: typeof assignee?.value === 'string' ? assignee.value : '', priority };
}

export function evaluateForm(context: TaskContext, form: UserTaskForm | undefined): FormReference | Failure {
  if (form === undefined) return { formKey: NO_KEY, externalFormReference: '' };
  if (form.kind === 'formKey') return { formKey: NO_KEY, externalFormReference: form.formKey };
  const name = evaluateString(
    context.processing,
    form.kind === 'formId' ? form.formId : form.reference,
    context.key,
    context.variables,
  );
  if (isFailure(name)) return name;
  if (form.kind === 'externalReference') return { formKey: NO_KEY, externalFormReference: name };
  const formKey = resolveBinding(context, 'form', name, form.binding);
  return isFailure(formKey) ? formKey : { formKey, externalFormReference: '' };
}

function evaluateCandidatesAndDates(
  context: TaskContext,
  definition: UserTaskDefinition,
): Omit<UserTaskAttributes, 'assignee' | 'priority'> | Failure {
  const groups = definition.candidateGroups ? evaluateNames(context, definition.candidateGroups) : [];
  if (isFailure(groups)) return groups;
  const candidateGroupsList = resolveGroupNames(context.processing, groups);
  const candidateUsersList = definition.candidateUsers
    ? evaluateNames(context, definition.candidateUsers)
    : [];
  if (isFailure(candidateUsersList)) return candidateUsersList;
  const dueDate = definition.dueDate ? evaluateDate(context, definition.dueDate) : '';
  if (isFailure(dueDate)) return dueDate;
  const followUpDate = definition.followUpDate ? evaluateDate(context, definition.followUpDate) : '';
  if (isFailure(followUpDate)) return followUpDate;
  return { candidateGroupsList, candidateUsersList, dueDate, followUpDate };
}

function evaluatePriority(
  { processing, key, variables }: TaskContext,
  expression: Expression | undefined,
): number | Failure {
  if (expression === undefined) return USER_TASK_PRIORITY.default;
  const evaluated = evaluateTo(processing, expression, key, ['NUMBER'], variables);
  if (isFailure(evaluated)) return evaluated;
  const text = String(evaluated.value);
  const priority = Number(text);
  const { min, max } = USER_TASK_PRIORITY;
  if (Number.isInteger(priority) && priority >= min && priority <= max) return priority;
  const message = `Expected result of the expression '${evaluated.text}' to be a priority, an integer between ${min} and ${max}, but was '${text}'.`;
  return new Failure('EXTRACT_VALUE_ERROR', message, key);
}

function evaluateNames(context: TaskContext, expression: Expression): readonly string[] | Failure {
  const evaluated = evaluateTo(context.processing, expression, context.key, ['ARRAY'], context.variables);
  if (isFailure(evaluated)) return evaluated;
  const items: readonly FeelValue[] = isList(evaluated.value) ? [...evaluated.value] : [];
  return items.every((item) => typeof item === 'string') ? items : notOnlyStrings(context, evaluated);
}

function notOnlyStrings(context: TaskContext, evaluated: Evaluated): Failure {
  const message =
    `Expected result of the expression '${evaluated.text}' to be 'ARRAY' containing 'STRING' items, ` +
    `but was 'ARRAY' containing at least one non-'STRING' item.`;
  return new Failure('EXTRACT_VALUE_ERROR', withWarnings(message, evaluated.warnings), context.key);
}

/** Evaluates a date-time to a string with an offset. A date-time without an offset is read in the system's time zone. */
function evaluateDate(context: TaskContext, expression: Expression): string | Failure {
  const evaluated = evaluateTo(
    context.processing,
    expression,
    context.key,
    ['NULL', 'DATE_TIME', 'STRING'],
    context.variables,
  );
  if (isFailure(evaluated)) return evaluated;
  const { value } = evaluated;
  if (value === null || value === '') return '';
  if (value instanceof FeelDateTime) return value.isoText();
  if (value instanceof FeelLocalDateTime) {
    const zone = parseZone(context.processing.environment.zone, 'any') ?? 0;
    return FeelDateTime.ofLocal(value, zone).isoText();
  }
  const date = typeof value === 'string' ? parseDateTime(value) : undefined;
  if (date?.ok === true) return dateTimeText(date.value);
  const message = `Invalid date-time format '${String(value)}' for expression '${evaluated.text}'.`;
  return new Failure('EXTRACT_VALUE_ERROR', withWarnings(message, evaluated.warnings), context.key);
}
