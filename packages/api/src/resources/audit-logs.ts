/** Entries of the audit log. */
import {
  basicComparisons,
  choiceComparisons,
  dateComparisons,
  keyComparisons,
  textComparisons,
} from '../schema/comparisons.js';
import { choice, date, key, text } from '../schema/scalars.js';
import { nullable, type Read } from '../schema/schema.js';
import {
  AUDIT_LOG_ACTOR_TYPES,
  AUDIT_LOG_CATEGORYS,
  AUDIT_LOG_ENTITY_TYPES,
  AUDIT_LOG_OPERATION_TYPES,
  AUDIT_LOG_RESULTS,
  BATCH_OPERATION_TYPES,
} from '../types/enumerations.js';
import { choiceField } from './choice-field.js';
import { resource } from './resource.js';

export const auditLogResource = resource(
  { filter: 'AuditLogFilter', searchResult: 'AuditLogResult' },
  {
    auditLogKey: { result: key, filter: keyComparisons, sort: true },
    processDefinitionKey: { result: nullable(key), filter: keyComparisons, sort: true },
    processInstanceKey: { result: nullable(key), filter: keyComparisons, sort: true },
    elementInstanceKey: { result: nullable(key), filter: keyComparisons, sort: true },
    operationType: { ...choiceField(AUDIT_LOG_OPERATION_TYPES), sort: true },
    result: { ...choiceField(AUDIT_LOG_RESULTS), sort: true },
    timestamp: { result: date, filter: dateComparisons, sort: true },
    actorId: { result: nullable(text), filter: textComparisons, sort: true },
    actorType: {
      result: nullable(choice(...AUDIT_LOG_ACTOR_TYPES)),
      filter: choiceComparisons(...AUDIT_LOG_ACTOR_TYPES),
      sort: true,
    },
    agentElementId: { result: nullable(text), filter: textComparisons },
    entityKey: { result: text, filter: basicComparisons, sort: true },
    entityType: { ...choiceField(AUDIT_LOG_ENTITY_TYPES), sort: true },
    tenantId: { result: nullable(text), filter: textComparisons, sort: true },
    category: { ...choiceField(AUDIT_LOG_CATEGORYS), sort: true },
    deploymentKey: { result: nullable(key), filter: keyComparisons },
    formKey: { result: nullable(key), filter: keyComparisons },
    resourceKey: { result: nullable(key), filter: keyComparisons },
    batchOperationType: {
      result: nullable(choice(...BATCH_OPERATION_TYPES)),
      filter: choiceComparisons(...BATCH_OPERATION_TYPES),
      sort: true,
    },
    processDefinitionId: { result: nullable(text), filter: textComparisons, sort: true },
    jobKey: { result: nullable(key), filter: keyComparisons, sort: true },
    userTaskKey: { result: nullable(key), filter: basicComparisons, sort: true },
    decisionRequirementsId: { result: nullable(text), filter: textComparisons, sort: true },
    decisionRequirementsKey: { result: nullable(key), filter: keyComparisons, sort: true },
    decisionDefinitionId: { result: nullable(text), filter: textComparisons, sort: true },
    decisionDefinitionKey: { result: nullable(key), filter: keyComparisons, sort: true },
    decisionEvaluationKey: { result: nullable(key), filter: keyComparisons, sort: true },
    relatedEntityKey: { result: nullable(text), filter: basicComparisons },
    relatedEntityType: {
      result: nullable(choice(...AUDIT_LOG_ENTITY_TYPES)),
      filter: choiceComparisons(...AUDIT_LOG_ENTITY_TYPES),
    },
    entityDescription: { result: nullable(text), filter: textComparisons },
    batchOperationKey: { result: nullable(text), sort: true },
    rootProcessInstanceKey: { result: nullable(key) },
    inboundChannelType: { result: nullable(text), filter: textComparisons, sort: true },
    inboundChannelToolName: { result: nullable(text), filter: textComparisons, sort: true },
  },
);

export type AuditLog = Read<typeof auditLogResource.searchResult>;
