/**
 * Defines the Elasticsearch field types for each value type in the record format 8.3 (spec 04 §B7). The queries of other programs
 * depend on these types. This table never grows, because the mappings of later formats are derived from the schemas of the record
 * values.
 */
import type { ValueType } from '@grevy/protocol';
import type { IndexKind } from './index-fields.js';

export interface ValueMapping {
  /** The default number of shards for the value type's indices, or undefined for 1. */
  readonly shards?: number;
  /**
   * For each kind of index mapping, such as `keyword`, the paths of the fields that are mapped in this way, separated by spaces.
   */
  readonly fields: Readonly<Partial<Record<IndexKind, string>>>;
}

export const MAPPINGS_OF_8_3: Readonly<Partial<Record<ValueType, ValueMapping>>> = {
  JOB: {
    shards: 3,
    fields: {
      keyword: 'bpmnProcessId tenantId',
      longKeyword: 'type worker',
      text: 'elementId errorMessage errorCode',
      long: `
        elementInstanceKey processInstanceKey processDefinitionKey retries retryBackoff recurringTime
        deadline
      `,
      integer: 'processDefinitionVersion',
      disabled: 'customHeaders variables',
    },
  },
  JOB_BATCH: {
    fields: {
      keyword: 'jobs.bpmnProcessId jobs.tenantId tenantIds',
      longKeyword: 'type worker jobs.type jobs.worker',
      long: `
        timeout jobKeys jobs.elementInstanceKey jobs.processInstanceKey jobs.processDefinitionKey
        jobs.retries jobs.retryBackoff jobs.recurringTime
      `,
      integer: 'maxJobsToActivate jobs.processDefinitionVersion',
      nested: 'jobs',
      text: 'jobs.elementId jobs.errorMessage jobs.errorCode',
      disabled: 'jobs.customHeaders jobs.variables',
      date: 'jobs.deadline',
      boolean: 'truncated',
    },
  },
  DEPLOYMENT: {
    fields: {
      object: `
        processesMetadata resources decisionRequirementsMetadata decisionsMetadata formMetadata
      `,
      keyword: `
        processesMetadata.bpmnProcessId processesMetadata.tenantId
        decisionRequirementsMetadata.decisionRequirementsId decisionRequirementsMetadata.tenantId
        decisionsMetadata.decisionId decisionsMetadata.decisionRequirementsId decisionsMetadata.tenantId
        formMetadata.formId formMetadata.tenantId tenantId
      `,
      longKeyword: `
        decisionRequirementsMetadata.decisionRequirementsName decisionRequirementsMetadata.namespace
        decisionsMetadata.decisionName
      `,
      long: `
        processesMetadata.version processesMetadata.processDefinitionKey
        decisionRequirementsMetadata.decisionRequirementsVersion
        decisionRequirementsMetadata.decisionRequirementsKey decisionsMetadata.version
        decisionsMetadata.decisionKey decisionsMetadata.decisionRequirementsKey formMetadata.version
        formMetadata.formKey
      `,
      text: `
        processesMetadata.resourceName resources.resourceName decisionRequirementsMetadata.resourceName
        formMetadata.resourceName
      `,
      disabled: `
        processesMetadata.checksum resources.resource decisionRequirementsMetadata.checksum
        formMetadata.checksum
      `,
      boolean: `
        processesMetadata.duplicate decisionRequirementsMetadata.duplicate decisionsMetadata.duplicate
        formMetadata.duplicate
      `,
    },
  },
  PROCESS: {
    fields: {
      keyword: 'bpmnProcessId tenantId',
      long: 'version processDefinitionKey',
      text: 'resourceName',
      disabled: 'resource checksum',
      boolean: 'duplicate',
    },
  },
  DECISION: {
    fields: {
      keyword: 'decisionId decisionRequirementsId tenantId',
      longKeyword: 'decisionName',
      long: 'version decisionKey decisionRequirementsKey',
      boolean: 'duplicate',
    },
  },
  DECISION_REQUIREMENTS: {
    fields: {
      keyword: 'decisionRequirementsId tenantId',
      longKeyword: 'decisionRequirementsName namespace',
      long: 'decisionRequirementsVersion decisionRequirementsKey',
      text: 'resourceName',
      disabled: 'resource checksum',
      boolean: 'duplicate',
    },
  },
  FORM: {
    fields: {
      keyword: 'formId tenantId',
      long: 'version formKey',
      text: 'resourceName',
      disabled: 'resource checksum',
      boolean: 'duplicate',
    },
  },
  DECISION_EVALUATION: {
    fields: {
      keyword: `
        decisionId decisionRequirementsId bpmnProcessId elementId failedDecisionId
        evaluatedDecisions.decisionId evaluatedDecisions.decisionType evaluatedDecisions.tenantId
        evaluatedDecisions.evaluatedInputs.inputId evaluatedDecisions.matchedRules.ruleId
        evaluatedDecisions.matchedRules.evaluatedOutputs.outputId tenantId
      `,
      longKeyword: `
        decisionName evaluationFailureMessage evaluatedDecisions.decisionName
        evaluatedDecisions.evaluatedInputs.inputName
        evaluatedDecisions.matchedRules.evaluatedOutputs.outputName
      `,
      long: `
        decisionVersion decisionKey decisionRequirementsKey processDefinitionKey processInstanceKey
        elementInstanceKey evaluatedDecisions.decisionKey evaluatedDecisions.decisionVersion
        evaluatedDecisions.matchedRules.ruleIndex
      `,
      disabled: `
        decisionOutput variables evaluatedDecisions.decisionOutput
        evaluatedDecisions.evaluatedInputs.inputValue
        evaluatedDecisions.matchedRules.evaluatedOutputs.outputValue
      `,
      object: `
        evaluatedDecisions evaluatedDecisions.evaluatedInputs evaluatedDecisions.matchedRules
        evaluatedDecisions.matchedRules.evaluatedOutputs
      `,
    },
  },
  PROCESS_INSTANCE: {
    shards: 3,
    fields: {
      keyword: 'bpmnProcessId elementId bpmnElementType bpmnEventType tenantId',
      integer: 'version',
      long: `
        processDefinitionKey processInstanceKey flowScopeKey parentProcessInstanceKey
        parentElementInstanceKey
      `,
    },
  },
  PROCESS_INSTANCE_BATCH: {
    fields: {
      long: 'processInstanceKey batchElementInstanceKey index',
      keyword: 'tenantId',
    },
  },
  PROCESS_INSTANCE_CREATION: {
    fields: {
      keyword: 'bpmnProcessId startInstructions.elementId tenantId',
      integer: 'version',
      long: 'processDefinitionKey processInstanceKey',
      disabled: 'variables',
      object: 'startInstructions',
    },
  },
  PROCESS_INSTANCE_MODIFICATION: {
    fields: {
      long: `
        processInstanceKey terminateInstructions.elementInstanceKey activateInstructions.ancestorScopeKey
        activateInstructions.ancestorScopeKeys ancestorScopeKeys
      `,
      object: 'terminateInstructions activateInstructions activateInstructions.variableInstructions',
      keyword: `
        activateInstructions.elementId activateInstructions.variableInstructions.elementId tenantId
      `,
      disabled: 'activateInstructions.variableInstructions.variables',
    },
  },
  PROCESS_EVENT: {
    fields: {
      long: 'scopeKey processInstanceKey processDefinitionKey',
      keyword: 'targetElementId tenantId',
      disabled: 'variables',
    },
  },
  VARIABLE: {
    fields: {
      keyword: 'bpmnProcessId tenantId',
      longKeyword: 'name value',
      long: 'scopeKey processInstanceKey processDefinitionKey',
    },
  },
  VARIABLE_DOCUMENT: {
    fields: {
      long: 'scopeKey',
      keyword: 'updateSemantics tenantId',
      disabled: 'variables',
    },
  },
  INCIDENT: {
    fields: {
      keyword: 'errorType bpmnProcessId elementId tenantId',
      text: 'errorMessage',
      long: 'processDefinitionKey processInstanceKey elementInstanceKey jobKey variableScopeKey',
    },
  },
  MESSAGE: {
    fields: {
      keyword: 'tenantId',
      longKeyword: 'name messageId',
      text: 'correlationKey',
      long: 'timeToLive deadline',
      disabled: 'variables',
    },
  },
  MESSAGE_BATCH: {
    fields: {
      long: 'messageKeys',
    },
  },
  MESSAGE_SUBSCRIPTION: {
    fields: {
      integer: 'processInstancePartitionId',
      long: 'processInstanceKey elementInstanceKey messageKey',
      keyword: 'bpmnProcessId tenantId',
      longKeyword: 'messageName',
      text: 'correlationKey',
      disabled: 'variables',
      boolean: 'interrupting',
    },
  },
  PROCESS_MESSAGE_SUBSCRIPTION: {
    fields: {
      long: 'processInstanceKey elementInstanceKey messageKey',
      keyword: 'bpmnProcessId tenantId',
      longKeyword: 'messageName correlationKey',
      disabled: 'variables',
      text: 'elementId',
      boolean: 'interrupting',
    },
  },
  MESSAGE_START_EVENT_SUBSCRIPTION: {
    fields: {
      long: 'processDefinitionKey processInstanceKey messageKey',
      keyword: 'bpmnProcessId startEventId tenantId',
      longKeyword: 'messageName',
      text: 'correlationKey',
      disabled: 'variables',
    },
  },
  TIMER: {
    fields: {
      long: 'elementInstanceKey dueDate processDefinitionKey processInstanceKey',
      keyword: 'targetElementId tenantId',
      integer: 'repetitions',
    },
  },
  SIGNAL: {
    fields: {
      keyword: 'tenantId',
      longKeyword: 'signalName',
      disabled: 'variables',
    },
  },
  SIGNAL_SUBSCRIPTION: {
    fields: {
      keyword: 'bpmnProcessId catchEventId tenantId',
      longKeyword: 'signalName',
      long: 'processDefinitionKey catchEventInstanceKey',
    },
  },
  ESCALATION: {
    fields: {
      long: 'processInstanceKey',
      keyword: 'throwElementId catchElementId tenantId',
      longKeyword: 'escalationCode',
    },
  },
  ERROR: {
    fields: {
      text: 'exceptionMessage stacktrace',
      long: 'errorEventPosition processInstanceKey',
    },
  },
  RESOURCE_DELETION: {
    fields: {
      long: 'resourceKey',
      keyword: 'tenantId',
    },
  },
  COMMAND_DISTRIBUTION: {
    fields: {
      integer: 'partitionId',
      keyword: 'valueType intent',
      disabled: 'commandValue',
    },
  },
  DEPLOYMENT_DISTRIBUTION: {
    fields: {
      integer: 'partitionId',
    },
  },
  CHECKPOINT: {
    fields: {
      long: 'checkpointId checkpointPosition',
    },
  },
};
