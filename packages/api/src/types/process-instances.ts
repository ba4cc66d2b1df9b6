/** The schemas of the published API for process instances: creation, modification, migration and results. */
import { processInstanceResource } from '../resources/process-instances.js';
import { eitherOf, listOf, namedObject, object } from '../schema/composites.js';
import { targets } from '../schema/filter.js';
import type { Result } from '../schema/result.js';
import { choice, content, document, flag, int64, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { processElementStatisticsResult } from './process-definitions.js';

export const createProcessInstanceResult = namedObject('CreateProcessInstanceResult', {
  processDefinitionId: text,
  processDefinitionVersion: integer,
  tenantId: text,
  variables: document,
  processDefinitionKey: key,
  processInstanceKey: key,
  tags: listOf(text),
  businessId: nullable(text),
});

export const migrateProcessInstanceMappingInstruction = namedObject(
  'MigrateProcessInstanceMappingInstruction',
  {
    sourceElementId: text,
    targetElementId: text,
  },
);

export const modifyProcessInstanceVariableInstruction = namedObject(
  'ModifyProcessInstanceVariableInstruction',
  {
    variables: document,
    scopeId: optional(text, ''),
  },
);

/** The fields that select the instances of a batch operation. `snapshot` is a Grevy extension that limits it to the items of a count. */
export const BATCH_SELECTION = {
  filter: targets(processInstanceResource.filter),
  snapshot: optional(content),
};

export const batchCountRequest = object({
  filter: BATCH_SELECTION.filter,
  operationReference: optional(int64),
  includeSnapshot: optional(flag, false),
});

export const batchCount = object({ count: int64, snapshot: optional(content) });

/** The request for a batch operation on all instances that match the filter. */
export const processInstanceBatchOperationRequest = namedObject('ProcessInstanceBatchOperationRequest', {
  ...BATCH_SELECTION,
  operationReference: optional(int64),
});

export const processInstanceCallHierarchyEntry = namedObject('ProcessInstanceCallHierarchyEntry', {
  processInstanceKey: key,
  processDefinitionKey: key,
  processDefinitionName: text,
});

export type CallingInstance = Result<typeof processInstanceCallHierarchyEntry>;

export const processInstanceCreationStartInstruction = namedObject(
  'ProcessInstanceCreationStartInstruction',
  {
    elementId: text,
  },
);

export const processInstanceCreationTerminateInstruction = namedObject(
  'ProcessInstanceCreationTerminateInstruction',
  {
    type: optional(choice('TERMINATE_PROCESS_INSTANCE')),
    afterElementId: text,
  },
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

export const processInstanceCreationInstructionById = namedObject('ProcessInstanceCreationInstructionById', {
  processDefinitionId: text,
  processDefinitionVersionTag: optional(text),
  ...CREATION_FIELDS,
});

export const processInstanceCreationInstructionByKey = namedObject(
  'ProcessInstanceCreationInstructionByKey',
  { processDefinitionKey: key, ...CREATION_FIELDS },
);

export const processInstanceCreationInstruction = eitherOf(
  ['processDefinitionKey', processInstanceCreationInstructionByKey],
  ['processDefinitionId', processInstanceCreationInstructionById],
);

export const processInstanceElementStatisticsQueryResult = namedObject(
  'ProcessInstanceElementStatisticsQueryResult',
  {
    items: listOf(processElementStatisticsResult),
  },
);

export const processInstanceMigrationBatchOperationPlan = namedObject(
  'ProcessInstanceMigrationBatchOperationPlan',
  {
    targetProcessDefinitionKey: key,
    mappingInstructions: listOf(migrateProcessInstanceMappingInstruction),
  },
);

export const processInstanceMigrationBatchOperationRequest = namedObject(
  'ProcessInstanceMigrationBatchOperationRequest',
  {
    ...BATCH_SELECTION,
    migrationPlan: processInstanceMigrationBatchOperationPlan,
    operationReference: optional(int64),
  },
);

export const processInstanceMigrationInstruction = namedObject('ProcessInstanceMigrationInstruction', {
  targetProcessDefinitionKey: key,
  mappingInstructions: listOf(migrateProcessInstanceMappingInstruction),
  operationReference: optional(int64),
});

export const processInstanceModificationActivateInstruction = namedObject(
  'ProcessInstanceModificationActivateInstruction',
  {
    elementId: text,
    variableInstructions: optional(listOf(modifyProcessInstanceVariableInstruction)),
    ancestorElementInstanceKey: optional(key),
  },
);

export const processInstanceModificationMoveBatchOperationInstruction = namedObject(
  'ProcessInstanceModificationMoveBatchOperationInstruction',
  {
    sourceElementId: text,
    targetElementId: text,
  },
);

export const BATCH_MODIFICATION_FIELDS = {
  ...BATCH_SELECTION,
  moveInstructions: listOf(processInstanceModificationMoveBatchOperationInstruction),
  operationReference: optional(int64),
};

export const processInstanceModificationBatchOperationRequest = namedObject(
  'ProcessInstanceModificationBatchOperationRequest',
  BATCH_MODIFICATION_FIELDS,
);

export const ancestorScopeInstruction = namedObject('AncestorScopeInstruction', {
  ancestorScopeType: choice('direct', 'inferred', 'sourceParent'),
  ancestorElementInstanceKey: optional(key),
});

export const sourceElementIdInstruction = namedObject('SourceElementIdInstruction', {
  sourceType: optional(text),
  sourceElementId: text,
});

export const sourceElementInstanceKeyInstruction = namedObject('SourceElementInstanceKeyInstruction', {
  sourceType: optional(text),
  sourceElementInstanceKey: key,
});

export const sourceElementInstruction = eitherOf(
  ['sourceElementInstanceKey', sourceElementInstanceKeyInstruction],
  ['sourceElementId', sourceElementIdInstruction],
);

export const processInstanceModificationMoveInstruction = namedObject(
  'ProcessInstanceModificationMoveInstruction',
  {
    sourceElementInstruction: sourceElementInstruction,
    targetElementId: text,
    ancestorScopeInstruction: optional(ancestorScopeInstruction),
    variableInstructions: optional(listOf(modifyProcessInstanceVariableInstruction)),
  },
);

export const processInstanceModificationTerminateByIdInstruction = namedObject(
  'ProcessInstanceModificationTerminateByIdInstruction',
  {
    elementId: text,
  },
);

export const processInstanceModificationTerminateByKeyInstruction = namedObject(
  'ProcessInstanceModificationTerminateByKeyInstruction',
  {
    elementInstanceKey: key,
  },
);

export const processInstanceModificationTerminateInstruction = eitherOf(
  ['elementInstanceKey', processInstanceModificationTerminateByKeyInstruction],
  ['elementId', processInstanceModificationTerminateByIdInstruction],
);

export const MODIFICATION_FIELDS = {
  operationReference: optional(int64),
  activateInstructions: optional(listOf(processInstanceModificationActivateInstruction)),
  moveInstructions: optional(listOf(processInstanceModificationMoveInstruction)),
  terminateInstructions: optional(listOf(processInstanceModificationTerminateInstruction)),
};

export const processInstanceModificationInstruction = namedObject(
  'ProcessInstanceModificationInstruction',
  MODIFICATION_FIELDS,
);

export const processInstanceSequenceFlowResult = namedObject('ProcessInstanceSequenceFlowResult', {
  sequenceFlowId: text,
  processInstanceKey: key,
  rootProcessInstanceKey: nullable(key),
  processDefinitionKey: key,
  processDefinitionId: text,
  elementId: text,
  tenantId: text,
});

export const processInstanceSequenceFlowsQueryResult = namedObject(
  'ProcessInstanceSequenceFlowsQueryResult',
  {
    items: listOf(processInstanceSequenceFlowResult),
  },
);

export const processInstanceBusinessIdAssignmentInstruction = namedObject(
  'ProcessInstanceBusinessIdAssignmentInstruction',
  { businessId: text },
);

/** `skipListeners` is a Grevy extension that ends an instance without running its `canceling` and `cancel` listeners. */
const CANCELLATION_FIELDS = { operationReference: optional(int64), skipListeners: optional(flag) };

export const cancellationRequest = object(CANCELLATION_FIELDS);

export const cancellationBatchOperationRequest = object({
  ...BATCH_SELECTION,
  ...CANCELLATION_FIELDS,
});

/** `includeCalledInstances` is a Grevy extension that also suspends or resumes all directly or indirectly called instances. */
const SUSPENSION_FIELDS = { operationReference: optional(int64), includeCalledInstances: optional(flag) };

export const suspensionRequest = object(SUSPENSION_FIELDS);

export const suspensionBatchOperationRequest = object({
  ...BATCH_SELECTION,
  ...SUSPENSION_FIELDS,
});
