/** An embedded form is a part of its process definition, so a task with one gets the form of its target (spec 31 §9). */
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
import { isViolation, type MappedInstance, type Violation } from './migration.js';

const FORM_HEADER = `${RESERVED_HEADER_PREFIX}formKey`;

/** Linked and external forms do not depend on the definition, and stay. */
export function formInTarget(
  context: ElementContext,
  { formKey, externalFormReference }: FormReference,
  targetForm: UserTaskForm | undefined,
): FormReference | Violation {
  if (!externalFormReference.startsWith(EMBEDDED_FORM_PREFIX)) return { formKey, externalFormReference };
  const form = evaluateForm(context, targetForm);
  return isFailure(form)
    ? `the user task with id '${context.element.id}' cannot get its form: ${form.message}`
    : form;
}

/**
 * The headers of a job-based task that stays one, with the form that it is going to have; undefined if no header changes.
 * @param context the element instance as it is going to be
 */
export function planJobHeaders(
  { instance: { jobKey }, target }: MappedInstance,
  context: ElementContext,
): { readonly customHeaders: JsonDocument } | Violation | undefined {
  if (target.elementType !== 'USER_TASK' || target.implementation === 'native') return undefined;
  const task = jobBasedUserTask(context.processing, jobKey);
  if (task === undefined) return undefined;
  const form = formInTarget(context, task, target.job.userTask?.form);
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
