/** The schemas of the published API for process instances: creation, modification, migration and results. */
import { processInstanceResource } from '../resources/process-instances.js';
import { eitherOf, listOf, object } from '../schema/composites.js';
import { targets } from '../schema/filter.js';
import type { Result } from '../schema/result.js';
import { choice, document, flag, int64, integer, key, text } from '../schema/scalars.js';
import { named, nullable, optional } from '../schema/schema.js';
import { processElementStatisticsResult } from './process-definitions.js';

export const createProcessInstanceResult = named(
  'CreateProcessInstanceResult',
  object({
    processDefinitionId: text,
    processDefinitionVersion: integer,
    tenantId: text,
    variables: document,
    processDefinitionKey: key,
    processInstanceKey: key,
    tags: listOf(text),
    businessId: nullable(text),
  }),
);

export const migrateProcessInstanceMappingInstruction = named(
  'MigrateProcessInstanceMappingInstruction',
  object({
    sourceElementId: text,
    targetElementId: text,
  }),
);

export const modifyProcessInstanceVariableInstruction = named(
  'ModifyProcessInstanceVariableInstruction',
  object({
    variables: document,
    scopeId: optional(text, ''),
  }),
);

/** The request for a batch operation on all instances that match the filter. */
export const processInstanceBatchOperationRequest = named(
  'ProcessInstanceBatchOperationRequest',
  object({ filter: targets(processInstanceResource.filter), operationReference: optional(int64) }),
);

export const processInstanceCallHierarchyEntry = named(
  'ProcessInstanceCallHierarchyEntry',
  object({
    processInstanceKey: key,
    processDefinitionKey: key,
    processDefinitionName: text,
  }),
);

export type CallingInstance = Result<typeof processInstanceCallHierarchyEntry>;

export const processInstanceCreationStartInstruction = named(
  'ProcessInstanceCreationStartInstruction',
  object({
    elementId: text,
  }),
);

export const processInstanceCreationTerminateInstruction = named(
  'ProcessInstanceCreationTerminateInstruction',
  object({
    type: optional(choice('TERMINATE_PROCESS_INSTANCE')),
    afterElementId: text,
  }),
);

const CREATION_FIELDS = {
  processDefinitionVersion: optional(integer, -1),
  variables: optional(document),
  tenantId: optional(text),
  operationReference: optional(int64),
  startInstructions: optional(listOf(processInstanceCreationStartInstruction)),
  runtimeInstructions: optional(listOf(processInstanceCreationTerminateInstruction)),
  awaitCompletion: optional(flag, false),
  fetchVariables: optional(listOf(text)),
  requestTimeout: optional(int64, 0n),
  tags: optional(listOf(text)),
  businessId: optional(text),
};

export const processInstanceCreationInstructionById = named(
  'ProcessInstanceCreationInstructionById',
  object({ processDefinitionId: text, processDefinitionVersionTag: optional(text), ...CREATION_FIELDS }),
);

export const processInstanceCreationInstructionByKey = named(
  'ProcessInstanceCreationInstructionByKey',
  object({ processDefinitionKey: key, ...CREATION_FIELDS }),
);

export const processInstanceCreationInstruction = eitherOf(
  ['processDefinitionKey', processInstanceCreationInstructionByKey],
  ['processDefinitionId', processInstanceCreationInstructionById],
);

export const processInstanceElementStatisticsQueryResult = named(
  'ProcessInstanceElementStatisticsQueryResult',
  object({
    items: listOf(processElementStatisticsResult),
  }),
);

export const processInstanceMigrationBatchOperationPlan = named(
  'ProcessInstanceMigrationBatchOperationPlan',
  object({
    targetProcessDefinitionKey: key,
    mappingInstructions: listOf(migrateProcessInstanceMappingInstruction),
  }),
);

export const processInstanceMigrationBatchOperationRequest = named(
  'ProcessInstanceMigrationBatchOperationRequest',
  object({
    filter: targets(processInstanceResource.filter),
    migrationPlan: processInstanceMigrationBatchOperationPlan,
    operationReference: optional(int64),
  }),
);

export const processInstanceMigrationInstruction = named(
  'ProcessInstanceMigrationInstruction',
  object({
    targetProcessDefinitionKey: key,
    mappingInstructions: listOf(migrateProcessInstanceMappingInstruction),
    operationReference: optional(int64),
  }),
);

export const processInstanceModificationActivateInstruction = named(
  'ProcessInstanceModificationActivateInstruction',
  object({
    elementId: text,
    variableInstructions: optional(listOf(modifyProcessInstanceVariableInstruction)),
    ancestorElementInstanceKey: optional(key),
  }),
);

export const processInstanceModificationMoveBatchOperationInstruction = named(
  'ProcessInstanceModificationMoveBatchOperationInstruction',
  object({
    sourceElementId: text,
    targetElementId: text,
  }),
);

export const processInstanceModificationBatchOperationRequest = named(
  'ProcessInstanceModificationBatchOperationRequest',
  object({
    filter: targets(processInstanceResource.filter),
    moveInstructions: listOf(processInstanceModificationMoveBatchOperationInstruction),
    operationReference: optional(int64),
  }),
);

export const ancestorScopeInstruction = named(
  'AncestorScopeInstruction',
  object({
    ancestorScopeType: choice('direct', 'inferred', 'sourceParent'),
    ancestorElementInstanceKey: optional(key),
  }),
);

export const sourceElementIdInstruction = named(
  'SourceElementIdInstruction',
  object({
    sourceType: optional(text),
    sourceElementId: text,
  }),
);

export const sourceElementInstanceKeyInstruction = named(
  'SourceElementInstanceKeyInstruction',
  object({
    sourceType: optional(text),
    sourceElementInstanceKey: key,
  }),
);

export const sourceElementInstruction = eitherOf(
  ['sourceElementInstanceKey', sourceElementInstanceKeyInstruction],
  ['sourceElementId', sourceElementIdInstruction],
);

export const processInstanceModificationMoveInstruction = named(
  'ProcessInstanceModificationMoveInstruction',
  object({
    sourceElementInstruction: sourceElementInstruction,
    targetElementId: text,
    ancestorScopeInstruction: optional(ancestorScopeInstruction),
    variableInstructions: optional(listOf(modifyProcessInstanceVariableInstruction)),
  }),
);

export const processInstanceModificationTerminateByIdInstruction = named(
  'ProcessInstanceModificationTerminateByIdInstruction',
  object({
    elementId: text,
  }),
);

export const processInstanceModificationTerminateByKeyInstruction = named(
  'ProcessInstanceModificationTerminateByKeyInstruction',
  object({
    elementInstanceKey: key,
  }),
);

export const processInstanceModificationTerminateInstruction = eitherOf(
  ['elementInstanceKey', processInstanceModificationTerminateByKeyInstruction],
  ['elementId', processInstanceModificationTerminateByIdInstruction],
);

export const processInstanceModificationInstruction = named(
  'ProcessInstanceModificationInstruction',
  object({
    operationReference: optional(int64),
    activateInstructions: optional(listOf(processInstanceModificationActivateInstruction)),
    moveInstructions: optional(listOf(processInstanceModificationMoveInstruction)),
    terminateInstructions: optional(listOf(processInstanceModificationTerminateInstruction)),
  }),
);

export const processInstanceSequenceFlowResult = named(
  'ProcessInstanceSequenceFlowResult',
  object({
    sequenceFlowId: text,
    processInstanceKey: key,
    rootProcessInstanceKey: nullable(key),
    processDefinitionKey: key,
    processDefinitionId: text,
    elementId: text,
    tenantId: text,
  }),
);

export const processInstanceSequenceFlowsQueryResult = named(
  'ProcessInstanceSequenceFlowsQueryResult',
  object({
    items: listOf(processInstanceSequenceFlowResult),
  }),
);

export const processInstanceBusinessIdAssignmentInstruction = named(
  'ProcessInstanceBusinessIdAssignmentInstruction',
  object({ businessId: text }),
);

/** `skipListeners` is a Grevy extension that ends an instance without running its `canceling` and `cancel` listeners. */
const CANCELLATION_FIELDS = { operationReference: optional(int64), skipListeners: optional(flag) };

export const cancellationRequest = object(CANCELLATION_FIELDS);

export const cancellationBatchOperationRequest = object({
  filter: targets(processInstanceResource.filter),
  ...CANCELLATION_FIELDS,
});

/** `includeCalledInstances` is a Grevy extension that also suspends or resumes all directly or indirectly called instances. */
const SUSPENSION_FIELDS = { operationReference: optional(int64), includeCalledInstances: optional(flag) };

export const suspensionRequest = object(SUSPENSION_FIELDS);

export const suspensionBatchOperationRequest = object({
  filter: targets(processInstanceResource.filter),
  ...SUSPENSION_FIELDS,
});
