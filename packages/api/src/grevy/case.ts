/** A case, which is a process instance with all that it waits for, and a user task with its form. Each is read with one request. */
import { MAX_NAMES_OF_STEP_WAIT } from '../limits.js';
import { incidentResource } from '../resources/incidents.js';
import { processInstanceResource } from '../resources/process-instances.js';
import { userTaskResource } from '../resources/user-tasks.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { document, flag, key, text } from '../schema/scalars.js';
import { nullable, optional, type Read } from '../schema/schema.js';
import { waitState } from './wait-states.js';

export const caseRequest = object(
  {
    /** The key of the instance. Give either this, or `businessId` with `processDefinitionId`. */
    processInstanceKey: optional(key),
    businessId: optional(text),
    /** An instance of another process is not found. */
    processDefinitionId: optional(text),
    /** An instance of another tenant is not found. */
    tenantId: optional(text),
    /** The names of the variables to return. By default all variables of the instance's own scope are returned. */
    fetchVariables: optional(listOf(text, MAX_NAMES_OF_STEP_WAIT)),
  },
  'refused',
);

export type CaseRequest = Read<typeof caseRequest>;

export const caseResult = object({
  instance: processInstanceResource.searchResult,
  /** What the instance waits for. This list and the next two include the instances that it has called. */
  waitingFor: listOf(waitState),
  userTasks: listOf(userTaskResource.searchResult),
  incidents: listOf(incidentResource.searchResult),
  /** Whether a limit has cut off one of the lists. */
  hasMoreItems: flag,
  variables: document,
});

export type CaseResult = Result<typeof caseResult>;

export const taskWithForm = object({
  userTask: userTaskResource.searchResult,
  /** The JSON of the linked or embedded form, or null if the task has none or an external one. */
  form: nullable(document),
  /** The variables that the task sees, or that it saw when it ended. */
  variables: document,
});
