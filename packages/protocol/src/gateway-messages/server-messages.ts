/**
 * The messages and calls of the gateway as the server sees them. Generated from gateway.proto by
 * scripts/generate-gateway-messages.mjs; never edited by hand.
 *
 * A request has every field (proto3 defaults are filled in); 64-bit integers are exact.
 */
import type { Int64 } from './int64.js';

export type { Int64 };

export const TenantFilter = {
  PROVIDED: 0,
  ASSIGNED: 1,
} as const;
export type TenantFilter = (typeof TenantFilter)[keyof typeof TenantFilter];

export const JobKind = {
  BPMN_ELEMENT: 0,
  EXECUTION_LISTENER: 1,
  TASK_LISTENER: 2,
  AD_HOC_SUB_PROCESS: 3,
} as const;
export type JobKind = (typeof JobKind)[keyof typeof JobKind];

export const ListenerEventType = {
  ASSIGNING: 0,
  CANCELING: 1,
  COMPLETING: 2,
  CREATING: 3,
  END: 4,
  START: 5,
  UNSPECIFIED: 6,
  UPDATING: 7,
  BEFORE_ALL: 8,
  CANCEL: 9,
} as const;
export type ListenerEventType = (typeof ListenerEventType)[keyof typeof ListenerEventType];

export const PartitionBrokerRole = {
  LEADER: 0,
  FOLLOWER: 1,
  INACTIVE: 2,
} as const;
export type PartitionBrokerRole = (typeof PartitionBrokerRole)[keyof typeof PartitionBrokerRole];

export const PartitionBrokerHealth = {
  HEALTHY: 0,
  UNHEALTHY: 1,
  DEAD: 2,
} as const;
export type PartitionBrokerHealth = (typeof PartitionBrokerHealth)[keyof typeof PartitionBrokerHealth];

export const BatchOperationTypeEnum = {
  ADD_VARIABLE: 0,
  CANCEL_PROCESS_INSTANCE: 1,
  DELETE_DECISION_DEFINITION: 2,
  DELETE_PROCESS_DEFINITION: 3,
  DELETE_PROCESS_INSTANCE: 4,
  MIGRATE_PROCESS_INSTANCE: 5,
  MODIFY_PROCESS_INSTANCE: 6,
  RESOLVE_INCIDENT: 7,
  UPDATE_VARIABLE: 8,
  DELETE_DECISION_INSTANCE: 9,
} as const;
export type BatchOperationTypeEnum = (typeof BatchOperationTypeEnum)[keyof typeof BatchOperationTypeEnum];

export interface ActivateJobsRequest {
  readonly type: string;
  readonly worker: string;
  /** How long the jobs are locked, in milliseconds. */
  readonly timeout: Int64;
  readonly maxJobsToActivate: number;
  /** The names of the variables to fetch. An empty list fetches all visible variables. */
  readonly fetchVariable: readonly string[];
  /** The long-polling timeout in milliseconds. 0 selects the gateway's default, and a negative value disables long polling. */
  readonly requestTimeout: Int64;
  readonly tenantIds: readonly string[];
  readonly tenantFilter: TenantFilter;
  /** Gives each job a lease token. A job that was leased once is never given to a worker without leases. */
  readonly withLease: boolean;
}

export interface ActivateJobsResponse {
  readonly jobs: readonly ActivatedJob[];
}

export interface ActivatedJob {
  readonly key: Int64 | number;
  readonly type: string;
  readonly processInstanceKey: Int64 | number;
  readonly bpmnProcessId: string;
  readonly processDefinitionVersion: number;
  readonly processDefinitionKey: Int64 | number;
  readonly elementId: string;
  readonly elementInstanceKey: Int64 | number;
  /** The job's headers, as a JSON object of strings. */
  readonly customHeaders: string;
  readonly worker: string;
  readonly retries: number;
  /** Epoch milliseconds at which the lock ends. */
  readonly deadline: Int64 | number;
  /** The variables, as a JSON object. */
  readonly variables: string;
  readonly tenantId: string;
  /** The user task. It is only set for the job of a task listener. */
  readonly userTask?: UserTaskProperties;
  /** Since 8.9. The kind of the job. */
  readonly kind: JobKind;
  /** Since 8.9. The event that a listener's job handles; UNSPECIFIED for all other jobs. */
  readonly listenerEventType: ListenerEventType;
  /** Since 8.9. The tags of the process instance. */
  readonly tags: readonly string[];
  /** Since 8.10. Polls get jobs with a higher priority first. */
  readonly priority: number;
  /** Since 8.10. The business id that the process instance had when the job was created; empty if it had none. */
  readonly businessId: string;
  /** The lease token. It is only set if the job was activated with a lease. */
  readonly jobLeaseToken?: string;
  /** Since 8.10. Always "default". */
  readonly physicalTenantId: string;
}

export interface UserTaskProperties {
  readonly action?: string;
  readonly assignee?: string;
  readonly candidateGroups: readonly string[];
  readonly candidateUsers: readonly string[];
  readonly changedAttributes: readonly string[];
  readonly dueDate?: string;
  readonly followUpDate?: string;
  readonly formKey?: Int64 | number;
  readonly priority?: number;
  readonly userTaskKey?: Int64 | number;
}

export interface StreamActivatedJobsRequest {
  readonly type: string;
  readonly worker: string;
  /** How long a pushed job is locked, in milliseconds. */
  readonly timeout: Int64;
  /** The names of the variables to fetch. An empty list fetches all visible variables. */
  readonly fetchVariable: readonly string[];
  readonly tenantIds: readonly string[];
  readonly tenantFilter: TenantFilter;
  /** Gives each job a lease token. A job that was leased once is never given to a worker without leases. */
  readonly withLease: boolean;
}

export interface CancelProcessInstanceRequest {
  readonly processInstanceKey: Int64;
  readonly operationReference?: Int64;
}

export type CancelProcessInstanceResponse = Readonly<Record<never, never>>;

export interface CompleteJobRequest {
  readonly jobKey: Int64;
  /** The variables, as a JSON object. */
  readonly variables: string;
  readonly result?: JobResult;
  /** The lease token of the activation. It is required if the job was activated with a lease. */
  readonly jobLeaseToken?: string;
  /** The business id to assign to the process instance of the job. */
  readonly businessId?: string;
}

export interface JobResult {
  readonly denied?: boolean;
  readonly corrections?: JobResultCorrections;
  readonly deniedReason?: string;
  /** The kind of result: "userTask" or "adHocSubProcess". */
  readonly type?: string;
  readonly activateElements: readonly JobResultActivateElement[];
  readonly isCompletionConditionFulfilled?: boolean;
  readonly isCancelRemainingInstances?: boolean;
}

export interface JobResultCorrections {
  readonly assignee?: string;
  readonly dueDate?: string;
  readonly followUpDate?: string;
  readonly candidateUsers?: StringList;
  readonly candidateGroups?: StringList;
  readonly priority?: number;
}

export interface StringList {
  readonly values: readonly string[];
}

export interface JobResultActivateElement {
  readonly elementId: string;
  /** The variables, as a JSON object. */
  readonly variables: string;
}

export type CompleteJobResponse = Readonly<Record<never, never>>;

export interface CreateProcessInstanceRequest {
  /** The process definition to start. It is used only if bpmnProcessId is empty. */
  readonly processDefinitionKey: Int64;
  readonly bpmnProcessId: string;
  /** The version of the process to start, or -1 for the latest. */
  readonly version: number;
  /** The variables, as a JSON object. */
  readonly variables: string;
  /** The elements at which the instance starts. With an empty list, it starts at the none start event. */
  readonly startInstructions: readonly ProcessInstanceCreationStartInstruction[];
  readonly tenantId: string;
  readonly operationReference?: Int64;
  readonly runtimeInstructions: readonly ProcessInstanceCreationRuntimeInstruction[];
  readonly tags: readonly string[];
  readonly businessId?: string;
}

export interface ProcessInstanceCreationRuntimeInstruction {
  readonly terminate?: TerminateProcessInstanceInstruction;
}

export interface TerminateProcessInstanceInstruction {
  /** The instance is terminated when this element has completed or was terminated. */
  readonly afterElementId: string;
}

export interface ProcessInstanceCreationStartInstruction {
  readonly elementId: string;
}

export interface CreateProcessInstanceResponse {
  readonly processDefinitionKey: Int64 | number;
  readonly bpmnProcessId: string;
  readonly version: number;
  readonly processInstanceKey: Int64 | number;
  readonly tenantId: string;
  /** Since 8.9. The tags of the process instance. */
  readonly tags: readonly string[];
  readonly businessId?: string;
}

export interface CreateProcessInstanceWithResultRequest {
  readonly request: CreateProcessInstanceRequest | null;
  /** How long to wait for the result, in milliseconds. 0 or less selects the gateway's default. */
  readonly requestTimeout: Int64;
  /** The names of the variables to return. An empty list returns all variables of the root scope. */
  readonly fetchVariables: readonly string[];
}

export interface CreateProcessInstanceWithResultResponse {
  readonly processDefinitionKey: Int64 | number;
  readonly bpmnProcessId: string;
  readonly version: number;
  readonly processInstanceKey: Int64 | number;
  /** The variables, as a JSON object. */
  readonly variables: string;
  readonly tenantId: string;
  /** Since 8.9. The tags of the process instance. */
  readonly tags: readonly string[];
  readonly businessId?: string;
}

export interface EvaluateDecisionRequest {
  readonly decisionKey: Int64;
  /** The id of the decision. If it is set, decisionKey is ignored. */
  readonly decisionId: string;
  /** The variables, as a JSON object. */
  readonly variables: string;
  readonly tenantId: string;
}

export interface EvaluateDecisionResponse {
  readonly decisionKey: Int64 | number;
  readonly decisionId: string;
  readonly decisionName: string;
  readonly decisionVersion: number;
  readonly decisionRequirementsId: string;
  readonly decisionRequirementsKey: Int64 | number;
  /** The decision's result as JSON text; empty if the evaluation failed. */
  readonly decisionOutput: string;
  /** The evaluated decisions in the order of their evaluation, so required decisions come first. */
  readonly evaluatedDecisions: readonly EvaluatedDecision[];
  /** This field and failureMessage are only set if the evaluation failed. */
  readonly failedDecisionId: string;
  readonly failureMessage: string;
  readonly tenantId: string;
  readonly decisionInstanceKey: Int64 | number;
  /** Since 8.9. The same as decisionInstanceKey. */
  readonly decisionEvaluationKey: Int64 | number;
}

export interface EvaluatedDecision {
  readonly decisionKey: Int64 | number;
  readonly decisionId: string;
  readonly decisionName: string;
  readonly decisionVersion: number;
  readonly decisionType: string;
  /** The decision's result as JSON text. */
  readonly decisionOutput: string;
  readonly matchedRules: readonly MatchedDecisionRule[];
  readonly evaluatedInputs: readonly EvaluatedDecisionInput[];
  readonly tenantId: string;
  /** Since 8.9. The key of the evaluation, a hyphen, and the 1-based number of this decision within the evaluation. */
  readonly decisionEvaluationInstanceKey: string;
}

export interface EvaluatedDecisionInput {
  readonly inputId: string;
  readonly inputName: string;
  /** The input's value as JSON text. */
  readonly inputValue: string;
}

export interface EvaluatedDecisionOutput {
  readonly outputId: string;
  readonly outputName: string;
  /** The output's value as JSON text. */
  readonly outputValue: string;
}

export interface MatchedDecisionRule {
  readonly ruleId: string;
  /** The 1-based position of the rule in the decision table. */
  readonly ruleIndex: number;
  readonly evaluatedOutputs: readonly EvaluatedDecisionOutput[];
}

export interface DeployProcessRequest {
  readonly processes: readonly ProcessRequestObject[];
}

export interface ProcessRequestObject {
  readonly name: string;
  readonly definition: Uint8Array;
}

export interface DeployProcessResponse {
  readonly key: Int64 | number;
  readonly processes: readonly ProcessMetadata[];
}

export interface DeployResourceRequest {
  readonly resources: readonly Resource[];
  readonly tenantId: string;
}

export interface Resource {
  /** The file name, whose extension (.bpmn, .dmn or .form) decides the type of the resource. */
  readonly name: string;
  readonly content: Uint8Array;
}

export interface DeployResourceResponse {
  readonly key: Int64 | number;
  /** The deployed items: first processes, then decisions, then decision requirements, then forms. */
  readonly deployments: readonly Deployment[];
  readonly tenantId: string;
}

export interface Deployment {
  readonly process?: ProcessMetadata;
  readonly decision?: DecisionMetadata;
  readonly decisionRequirements?: DecisionRequirementsMetadata;
  readonly form?: FormMetadata;
}

export interface ProcessMetadata {
  readonly bpmnProcessId: string;
  readonly version: number;
  readonly processDefinitionKey: Int64 | number;
  readonly resourceName: string;
  readonly tenantId: string;
}

export interface DecisionMetadata {
  readonly dmnDecisionId: string;
  readonly dmnDecisionName: string;
  readonly version: number;
  readonly decisionKey: Int64 | number;
  readonly dmnDecisionRequirementsId: string;
  readonly decisionRequirementsKey: Int64 | number;
  readonly tenantId: string;
}

export interface DecisionRequirementsMetadata {
  readonly dmnDecisionRequirementsId: string;
  readonly dmnDecisionRequirementsName: string;
  readonly version: number;
  readonly decisionRequirementsKey: Int64 | number;
  readonly resourceName: string;
  readonly tenantId: string;
}

export interface FormMetadata {
  readonly formId: string;
  readonly version: number;
  readonly formKey: Int64 | number;
  readonly resourceName: string;
  readonly tenantId: string;
}

export interface FailJobRequest {
  readonly jobKey: Int64;
  readonly retries: number;
  readonly errorMessage: string;
  /** The delay in milliseconds before the job can be activated again. */
  readonly retryBackOff: Int64;
  /** The variables, as a JSON object. */
  readonly variables: string;
  /** The lease token of the activation. It is required if the job was activated with a lease. */
  readonly jobLeaseToken?: string;
}

export type FailJobResponse = Readonly<Record<never, never>>;

export interface ThrowErrorRequest {
  readonly jobKey: Int64;
  readonly errorCode: string;
  readonly errorMessage: string;
  /** The variables, as a JSON object. */
  readonly variables: string;
  /** The lease token of the activation. It is required if the job was activated with a lease. */
  readonly jobLeaseToken?: string;
}

export type ThrowErrorResponse = Readonly<Record<never, never>>;

export interface PublishMessageRequest {
  readonly name: string;
  readonly correlationKey: string;
  /** How long the message is buffered, in milliseconds. */
  readonly timeToLive: Int64;
  readonly messageId: string;
  /** The variables, as a JSON object. */
  readonly variables: string;
  readonly tenantId: string;
  /** The message only correlates to a waiting instance with this business id, and an instance that it starts gets the id. */
  readonly businessId?: string;
}

export interface PublishMessageResponse {
  readonly key: Int64 | number;
  readonly tenantId: string;
}

export interface ResolveIncidentRequest {
  readonly incidentKey: Int64;
  readonly operationReference?: Int64;
}

export type ResolveIncidentResponse = Readonly<Record<never, never>>;

export interface SetVariablesRequest {
  readonly elementInstanceKey: Int64;
  /** The variables, as a JSON object. */
  readonly variables: string;
  /** Whether to set the variables in exactly this scope. Otherwise each goes to the scope that has it, or else to the root scope. */
  readonly local: boolean;
  readonly operationReference?: Int64;
}

export interface SetVariablesResponse {
  readonly key: Int64 | number;
}

export type TopologyRequest = Readonly<Record<never, never>>;

export interface TopologyResponse {
  readonly brokers: readonly BrokerInfo[];
  readonly clusterSize: number;
  readonly partitionsCount: number;
  readonly replicationFactor: number;
  readonly gatewayVersion: string;
  /** Since 8.9. The id of the cluster. */
  readonly clusterId: string;
}

export interface BrokerInfo {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly partitions: readonly Partition[];
  readonly version: string;
  /** Since 8.10. The node id as text. */
  readonly brokerId: string;
  /** Since 8.10. The broker's zone; empty if it has none. */
  readonly zone: string;
}

export interface Partition {
  readonly partitionId: number;
  readonly role: PartitionBrokerRole;
  readonly health: PartitionBrokerHealth;
}

export interface UpdateJobRetriesRequest {
  readonly jobKey: Int64;
  readonly retries: number;
  readonly operationReference?: Int64;
  /** The lease token of the activation. It is optional, and is checked only if it is sent. */
  readonly jobLeaseToken?: string;
}

export type UpdateJobRetriesResponse = Readonly<Record<never, never>>;

export interface UpdateJobTimeoutRequest {
  readonly jobKey: Int64;
  /** The job's new timeout, in milliseconds from now. */
  readonly timeout: Int64;
  readonly operationReference?: Int64;
  /** The lease token of the activation. It is optional, and is checked only if it is sent. */
  readonly jobLeaseToken?: string;
}

export type UpdateJobTimeoutResponse = Readonly<Record<never, never>>;

export interface UpdateJobPriorityRequest {
  readonly jobKey: Int64;
  /** The job's new priority. This field is required. */
  readonly priority?: number;
  readonly operationReference?: Int64;
  /** The lease token of the activation. It is optional, and is checked only if it is sent. */
  readonly jobLeaseToken?: string;
}

export type UpdateJobPriorityResponse = Readonly<Record<never, never>>;

export interface AssignProcessInstanceBusinessIdRequest {
  readonly processInstanceKey: Int64;
  readonly businessId: string;
}

export type AssignProcessInstanceBusinessIdResponse = Readonly<Record<never, never>>;

export interface ModifyProcessInstanceRequest {
  readonly processInstanceKey: Int64;
  readonly activateInstructions: readonly ActivateInstruction[];
  readonly terminateInstructions: readonly TerminateInstruction[];
  readonly operationReference?: Int64;
  readonly moveInstructions: readonly MoveInstruction[];
}

export interface ActivateInstruction {
  readonly elementId: string;
  /** The ancestor scope in which to activate the element. With 0 or less, the engine chooses it. */
  readonly ancestorElementInstanceKey: Int64;
  readonly variableInstructions: readonly VariableInstruction[];
}

export interface VariableInstruction {
  /** The variables, as a JSON object. */
  readonly variables: string;
  /** The id of the element whose scope gets the variables; empty for the process instance. */
  readonly scopeId: string;
}

export interface TerminateInstruction {
  readonly elementInstanceKey: Int64;
  /** Selects all active instances of this element, as an alternative to an element instance key. */
  readonly elementId: string;
}

export interface MoveInstruction {
  readonly sourceElementInstanceKey: Int64;
  /** Selects all active instances of this element, as an alternative to an element instance key. */
  readonly sourceElementId: string;
  readonly targetElementId: string;
  readonly variableInstructions: readonly VariableInstruction[];
  /** The ancestor scope in which to activate the element. With 0 or less, the engine chooses it. */
  readonly ancestorElementInstanceKey: Int64;
  readonly inferAncestorScopeFromSourceHierarchy: boolean;
  readonly useSourceParentKeyAsAncestorScopeKey: boolean;
}

export type ModifyProcessInstanceResponse = Readonly<Record<never, never>>;

export interface MigrateProcessInstanceRequest {
  readonly processInstanceKey: Int64;
  readonly migrationPlan: MigrationPlan | null;
  readonly operationReference?: Int64;
}

export interface MigrationPlan {
  readonly targetProcessDefinitionKey: Int64;
  readonly mappingInstructions: readonly MappingInstruction[];
}

export interface MappingInstruction {
  readonly sourceElementId: string;
  readonly targetElementId: string;
}

export type MigrateProcessInstanceResponse = Readonly<Record<never, never>>;

export interface DeleteResourceRequest {
  readonly resourceKey: Int64;
  readonly operationReference?: Int64;
  readonly deleteHistory?: boolean;
}

export interface DeleteResourceResponse {
  /** Since 8.9. The key of the deleted resource. */
  readonly resourceKey: string;
  /** The batch operation that deletes the resource's history. It is only set if history is deleted. */
  readonly batchOperation?: BatchOperationCreatedResult;
}

export interface BatchOperationCreatedResult {
  readonly batchOperationKey: string;
  readonly batchOperationType: BatchOperationTypeEnum;
}

export interface BroadcastSignalRequest {
  readonly signalName: string;
  /** The variables, as a JSON object. */
  readonly variables: string;
  readonly tenantId: string;
}

export interface BroadcastSignalResponse {
  readonly key: Int64 | number;
  readonly tenantId: string;
}

export interface EvaluateConditionalRequest {
  readonly tenantId: string;
  /** The process definition to evaluate. If it is absent, the latest version of every process is evaluated. */
  readonly processDefinitionKey?: Int64;
  /** The variables, as a JSON object. */
  readonly variables: string;
}

export interface EvaluateConditionalResponse {
  readonly processInstances: readonly ProcessInstanceReference[];
  readonly conditionalEvaluationKey: Int64 | number;
  readonly tenantId: string;
}

export interface ProcessInstanceReference {
  readonly processDefinitionKey: Int64 | number;
  readonly processInstanceKey: Int64 | number;
}

/** Request and response of each unary call. */
export interface UnaryCalls {
  readonly CancelProcessInstance: {
    readonly request: CancelProcessInstanceRequest;
    readonly response: CancelProcessInstanceResponse;
  };
  readonly CompleteJob: { readonly request: CompleteJobRequest; readonly response: CompleteJobResponse };
  readonly CreateProcessInstance: {
    readonly request: CreateProcessInstanceRequest;
    readonly response: CreateProcessInstanceResponse;
  };
  readonly CreateProcessInstanceWithResult: {
    readonly request: CreateProcessInstanceWithResultRequest;
    readonly response: CreateProcessInstanceWithResultResponse;
  };
  readonly EvaluateDecision: {
    readonly request: EvaluateDecisionRequest;
    readonly response: EvaluateDecisionResponse;
  };
  readonly DeployProcess: {
    readonly request: DeployProcessRequest;
    readonly response: DeployProcessResponse;
  };
  readonly DeployResource: {
    readonly request: DeployResourceRequest;
    readonly response: DeployResourceResponse;
  };
  readonly FailJob: { readonly request: FailJobRequest; readonly response: FailJobResponse };
  readonly ThrowError: { readonly request: ThrowErrorRequest; readonly response: ThrowErrorResponse };
  readonly PublishMessage: {
    readonly request: PublishMessageRequest;
    readonly response: PublishMessageResponse;
  };
  readonly ResolveIncident: {
    readonly request: ResolveIncidentRequest;
    readonly response: ResolveIncidentResponse;
  };
  readonly SetVariables: { readonly request: SetVariablesRequest; readonly response: SetVariablesResponse };
  readonly Topology: { readonly request: TopologyRequest; readonly response: TopologyResponse };
  readonly UpdateJobRetries: {
    readonly request: UpdateJobRetriesRequest;
    readonly response: UpdateJobRetriesResponse;
  };
  readonly ModifyProcessInstance: {
    readonly request: ModifyProcessInstanceRequest;
    readonly response: ModifyProcessInstanceResponse;
  };
  readonly MigrateProcessInstance: {
    readonly request: MigrateProcessInstanceRequest;
    readonly response: MigrateProcessInstanceResponse;
  };
  readonly DeleteResource: {
    readonly request: DeleteResourceRequest;
    readonly response: DeleteResourceResponse;
  };
  readonly BroadcastSignal: {
    readonly request: BroadcastSignalRequest;
    readonly response: BroadcastSignalResponse;
  };
  readonly UpdateJobTimeout: {
    readonly request: UpdateJobTimeoutRequest;
    readonly response: UpdateJobTimeoutResponse;
  };
  readonly EvaluateConditional: {
    readonly request: EvaluateConditionalRequest;
    readonly response: EvaluateConditionalResponse;
  };
  readonly UpdateJobPriority: {
    readonly request: UpdateJobPriorityRequest;
    readonly response: UpdateJobPriorityResponse;
  };
  readonly AssignProcessInstanceBusinessId: {
    readonly request: AssignProcessInstanceBusinessIdRequest;
    readonly response: AssignProcessInstanceBusinessIdResponse;
  };
}

/** Request and response of each server-streaming call. */
export interface ServerStreamingCalls {
  readonly ActivateJobs: { readonly request: ActivateJobsRequest; readonly response: ActivateJobsResponse };
  readonly StreamActivatedJobs: {
    readonly request: StreamActivatedJobsRequest;
    readonly response: ActivatedJob;
  };
}
