/** What `/v2` answers, as far as the pages use it. Keys are texts: they are too long for a number. */
import type { JobTypeStatus } from '@grevy/read-model';

export type {
  Actor,
  CommandLogEntry,
  ElementDurations,
  FinishedInstances,
  HistoryEntry,
  HistoryPage,
  IncidentGroup,
  InstanceAt,
  InstanceStep,
  InstanceSteps,
  TakenFlow,
  VariableChange,
  WaitState,
  WaitingReason,
} from '@grevy/read-model';

export interface Page<Item> {
  readonly items: readonly Item[];
  readonly page: {
    readonly totalItems: number;
    readonly hasMoreTotalItems: boolean;
    readonly endCursor: string | null;
  };
}

export interface ProcessDefinition {
  readonly processDefinitionKey: string;
  readonly processDefinitionId: string;
  readonly name: string | null;
  readonly version: number;
  readonly resourceName: string;
  readonly tenantId: string;
}

export interface ProcessStatistics {
  readonly processDefinitionId: string;
  readonly tenantId: string;
  readonly latestProcessDefinitionName: string | null;
  readonly activeInstancesWithoutIncidentCount: number;
  readonly activeInstancesWithIncidentCount: number;
}

/** Instances that run. */
export interface VersionStatistics {
  readonly processDefinitionKey: string;
  readonly activeInstancesWithoutIncidentCount: number;
  readonly activeInstancesWithIncidentCount: number;
}

export interface ElementStatistics {
  readonly elementId: string;
  readonly active: number;
  readonly canceled: number;
  readonly incidents: number;
  readonly completed: number;
}

export interface ProcessInstance {
  readonly processInstanceKey: string;
  readonly processDefinitionKey: string;
  readonly processDefinitionId: string;
  readonly processDefinitionName: string | null;
  readonly processDefinitionVersion: number;
  readonly state: 'ACTIVE' | 'COMPLETED' | 'TERMINATED';
  readonly hasIncident: boolean;
  readonly startDate: string;
  readonly endDate: string | null;
  readonly parentProcessInstanceKey: string | null;
}

export interface Caller {
  readonly processInstanceKey: string;
  readonly processDefinitionKey: string;
  readonly processDefinitionName: string;
}

export interface Variable {
  readonly variableKey: string;
  readonly scopeKey: string;
  readonly name: string;
  /** JSON text. */
  readonly value: string;
  readonly isTruncated: boolean;
}

export interface JobType extends JobTypeStatus {
  /** For which workers ask while nobody asks for this one; null if no name is close. */
  readonly similarType: string | null;
  /** How many ask for that one. */
  readonly similarWorkers: number;
  readonly workers: readonly Worker[];
}

export interface Worker {
  readonly name: string;
  readonly lastAskedDate: string;
  readonly waitsUntilDate: string;
}

export interface Health {
  readonly partitions: readonly {
    readonly partitionId: number;
    readonly health: string;
    readonly position: number;
    readonly shownPosition: number;
    readonly behindMs: number;
    readonly historyCompleteSince: string | null;
    readonly backPressure: { readonly inFlight: number; readonly limit: number } | null;
  }[];
  readonly disk: { readonly freeBytes: number; readonly neededBytes: number } | null;
  readonly isReadOnly: boolean;
  /** Null where nobody needs to sign in. */
  readonly user: User | null;
}

export interface User {
  readonly name: string;
  readonly role: 'viewer' | 'operator' | 'admin';
}

export interface DecisionDefinition {
  readonly decisionDefinitionKey: string;
  readonly decisionDefinitionId: string;
  readonly decisionRequirementsKey: string;
  readonly name: string;
  readonly version: number;
}

export interface DecisionInstance {
  /** Names one decision of an evaluation. */
  readonly decisionEvaluationInstanceKey: string;
  readonly decisionEvaluationKey: string;
  readonly decisionDefinitionKey: string;
  /** Of the decision that was asked for; others were needed for it. */
  readonly rootDecisionDefinitionKey: string;
  readonly decisionDefinitionId: string;
  readonly decisionDefinitionName: string;
  readonly decisionDefinitionVersion: number;
  readonly evaluationDate: string;
  readonly evaluationFailure: string | null;
  readonly processInstanceKey: string | null;
  /** JSON text. */
  readonly result: string;
  readonly state: 'EVALUATED' | 'FAILED' | 'UNSPECIFIED';
}

export interface DecisionEvaluation extends DecisionInstance {
  readonly evaluatedInputs: readonly { readonly inputId: string; readonly inputValue: string }[];
  readonly matchedRules: readonly {
    readonly ruleId: string;
    /** From 1. */
    readonly ruleIndex: number;
    readonly evaluatedOutputs: readonly { readonly outputId: string; readonly outputValue: string }[];
  }[];
}

export interface BatchOperation {
  readonly batchOperationKey: string;
  readonly batchOperationType: string;
  readonly state:
    'CREATED' | 'ACTIVE' | 'SUSPENDED' | 'COMPLETED' | 'PARTIALLY_COMPLETED' | 'CANCELED' | 'FAILED';
  readonly startDate: string | null;
  readonly endDate: string | null;
  readonly actorId: string | null;
  readonly operationsTotalCount: number;
  readonly operationsFailedCount: number;
  readonly operationsCompletedCount: number;
}

export interface BatchOperationItem {
  readonly itemKey: string;
  readonly processInstanceKey: string;
  readonly errorMessage: string | null;
}
