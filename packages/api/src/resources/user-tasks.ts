/** The API resource for user tasks. */
import {
  dateComparisons,
  integerComparisons,
  keyComparisons,
  textComparisons,
} from '../schema/comparisons.js';
import { listOf, mapOf } from '../schema/composites.js';
import { localVariableConditions, tagConditions, variableConditions } from '../schema/filter.js';
import { date, integer, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import { USER_TASK_STATES } from '../types/enumerations.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

export const userTaskResource = resource(
  { filter: 'UserTaskFilter', alternative: 'UserTaskFilterFields', searchResult: 'UserTaskResult' },
  {
    state: choiceField(USER_TASK_STATES),
    assignee: { result: nullable(text), filter: textComparisons },
    priority: { result: integer, filter: integerComparisons, sort: true },
    elementId: { result: text, filter: text },
    name: { result: nullable(text), filter: textComparisons, sort: true },
    candidateGroup: { filter: textComparisons },
    candidateUser: { filter: textComparisons },
    tenantId: { result: text, filter: textComparisons },
    processDefinitionId: { result: text, filter: textComparisons },
    creationDate: { result: date, filter: dateComparisons, sort: true },
    completionDate: { result: nullable(date), filter: dateComparisons, sort: true },
    followUpDate: { result: nullable(date), filter: dateComparisons, sort: true },
    dueDate: { result: nullable(date), filter: dateComparisons, sort: true },
    processInstanceVariables: { filter: variableConditions },
    localVariables: { filter: localVariableConditions },
    userTaskKey: { result: key, filter: key },
    processDefinitionKey: { result: key, filter: keyComparisons },
    processInstanceKey: { result: key, filter: keyComparisons },
    elementInstanceKey: { result: key, filter: key },
    tags: { result: listOf(text), filter: tagConditions },
    candidateGroups: { result: listOf(text) },
    candidateUsers: { result: listOf(text) },
    externalFormReference: { result: nullable(text) },
    processDefinitionVersion: { result: integer },
    customHeaders: { result: mapOf(text) },
    processName: { result: nullable(text) },
    rootProcessInstanceKey: { result: nullable(key) },
    businessId: { result: nullable(text), filter: textComparisons, sort: true },
    formKey: { result: nullable(key) },
  },
);

export type UserTask = Read<typeof userTaskResource.searchResult>;
