/** Determines which form an open user task has after a migration (spec 30 §8.8, spec 31 §9). */
import { EMBEDDED_FORM_PREFIX, RESERVED_HEADER_PREFIX, type UserTaskForm } from '@grevy/bpmn';
import { documentEntries, documentFromEntries, jsonString, type JsonDocument } from '@grevy/protocol';
import {
  evaluateForm,
  formKeyHeaderOf,
  type FormReference,
} from '../../behaviours/user-tasks/user-task-properties.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import { jobBasedUserTask } from '../user-task/requested-changes.js';
import { isViolation, type MappedInstance, type Migration, type Violation } from './migration.js';

const FORM_HEADER = `${RESERVED_HEADER_PREFIX}formKey`;

/**
 * Returns the task's form after the migration. An embedded form is always replaced, a linked or external form only on request.
 */
export function formInTarget(
  { replacedFormIds }: Migration,
  context: ElementContext,
  { formKey, externalFormReference }: FormReference,
  targetForm: UserTaskForm | undefined,
): FormReference | Violation {
  if (!replacedFormIds.has(context.element.id) && !externalFormReference.startsWith(EMBEDDED_FORM_PREFIX))
    return { formKey, externalFormReference };
  const form = evaluateForm(context, targetForm);
  return isFailure(form)
    ? `the user task with id '${context.element.id}' cannot get its form: ${form.message}`
    : form;
}

/**
 * Returns the headers of a task that stays job-based, with its new form. Returns undefined if no header changes.
 * @param context the element instance as it will be after the migration
 */
export function planJobHeaders(
  migration: Migration,
  { instance: { jobKey }, target }: MappedInstance,
  context: ElementContext,
): { readonly customHeaders: JsonDocument } | Violation | undefined {
  if (target.elementType !== 'USER_TASK' || target.implementation === 'native') return undefined;
  const task = jobBasedUserTask(context.processing, jobKey);
  if (task === undefined) return undefined;
  const form = formInTarget(migration, context, task, target.job.userTask?.form);
  if (isViolation(form)) return form;
  const header = formKeyHeaderOf(form);
  if (header === formKeyHeaderOf(task)) return undefined;
  const { customHeaders } = context.processing.state.jobs.getOrThrow(jobKey).value;
  const others = documentEntries(customHeaders).filter(([name]) => name !== FORM_HEADER);
  return {
    customHeaders: documentFromEntries(
      header === '' ? others : [...others, [FORM_HEADER, jsonString(header)]],
    ),
  };
}

/** Returns the headers for a recreated job, with the form header of the job that it replaces. */
export function withFormOf(jobHeaders: JsonDocument, successorHeaders: JsonDocument): JsonDocument {
  const form = documentEntries(jobHeaders).find(([name]) => name === FORM_HEADER);
  return form === undefined
    ? successorHeaders
    : documentFromEntries([...documentEntries(successorHeaders), form]);
}
