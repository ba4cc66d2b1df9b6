/**
 * The messages and calls of the gateway as a client sees them. Generated from gateway.proto by
 * scripts/generate-gateway-messages.mjs; never edited by hand.
 *
 * Every field of a request is optional, while a response has all its fields. 64-bit integers arrive as decimal text.
 */
import type { Int64Input } from './int64.js';

export type { Int64Input };

export type TenantFilter = 'PROVIDED' | 'ASSIGNED';

export type JobKind = 'BPMN_ELEMENT' | 'EXECUTION_LISTENER' | 'TASK_LISTENER' | 'AD_HOC_SUB_PROCESS';

export type ListenerEventType =
  | 'ASSIGNING'
  | 'CANCELING'
  | 'COMPLETING'
  | 'CREATING'
  | 'END'
  | 'START'
  | 'UNSPECIFIED'
  | 'UPDATING'
  | 'BEFORE_ALL'
  | 'CANCEL';

export type PartitionBrokerRole = 'LEADER' | 'FOLLOWER' | 'INACTIVE';

export type PartitionBrokerHealth = 'HEALTHY' | 'UNHEALTHY' | 'DEAD';

export type BatchOperationTypeEnum =
  | 'ADD_VARIABLE'
  | 'CANCEL_PROCESS_INSTANCE'
  | 'DELETE_DECISION_DEFINITION'
  | 'DELETE_PROCESS_DEFINITION'
  | 'DELETE_PROCESS_INSTANCE'
  | 'MIGRATE_PROCESS_INSTANCE'
  | 'MODIFY_PROCESS_INSTANCE'
  | 'RESOLVE_INCIDENT'
  | 'UPDATE_VARIABLE'
  | 'DELETE_DECISION_INSTANCE';

export interface ActivateJobsRequest {
  readonly type?: string;
  readonly worker?: string;
  /** How long the jobs are locked, in milliseconds. */
  readonly timeout?: Int64Input;
  readonly maxJobsToActivate?: number;
  /** The names of the variables to fetch. An empty list fetches all visible variables. */
  readonly fetchVariable?: readonly string[];
  /** The long-polling timeout in milliseconds. 0 selects the gateway's default, and a negative value disables long polling. */
  readonly requestTimeout?: Int64Input;
  readonly tenantIds?: readonly string[];
  readonly tenantFilter?: TenantFilter;
  /** Gives each job a lease token. A job that was leased once is never given to a worker without leases. */
  readonly withLease?: boolean;
}

export interface ActivateJobsResponse {
  readonly jobs: readonly ActivatedJob[];
}

export interface ActivatedJob {
  readonly key: string;
  readonly type: string;
  readonly processInstanceKey: string;
  readonly bpmnProcessId: string;
  readonly processDefinitionVersion: number;
  readonly processDefinitionKey: string;
  readonly elementId: string;
  readonly elementInstanceKey: string;
  /** The job's headers, as a JSON object of strings. */
  readonly customHeaders: string;
  readonly worker: string;
  readonly retries: number;
  /** Epoch milliseconds at which the lock ends. */
  readonly deadline: string;
  /** The variables, as a JSON object. */
  readonly variables: string;
  readonly tenantId: string;
  /** The user task. It is only set for the job of a task listener. */
  readonly userTask?: UserTaskProperties;
  /** Since 8.9. The kind of the job. */
  readonly kind?: JobKind;
  /** Since 8.9. The event that a listener's job handles; UNSPECIFIED for all other jobs. */
  readonly listenerEventType?: ListenerEventType;
  /** Since 8.9. The tags of the process instance. */
  readonly tags?: readonly string[];
  /** Since 8.10. Polls get jobs with a higher priority first. */
  readonly priority?: number;
  /** Since 8.10. The business id that the process instance had when the job was created; empty if it had none. */
  readonly businessId?: string;
  /** The lease token. It is only set if the job was activated with a lease. */
  readonly jobLeaseToken?: string;
  /** Since 8.10. Always "default". */
  readonly physicalTenantId?: string;
}

export interface UserTaskProperties {
  readonly action?: string;
  readonly assignee?: string;
  readonly candidateGroups: readonly string[];
  readonly candidateUsers: readonly string[];
  readonly changedAttributes: readonly string[];
  readonly dueDate?: string;
  readonly followUpDate?: string;
  readonly formKey?: string;
  readonly priority?: number;
  readonly userTaskKey?: string;
}

export interface StreamActivatedJobsRequest {
  readonly type?: string;
  readonly worker?: string;
  /** How long a pushed job is locked, in milliseconds. */
  readonly timeout?: Int64Input;
  /** The names of the variables to fetch. An empty list fetches all visible variables. */
  readonly fetchVariable?: readonly string[];
  readonly tenantIds?: readonly string[];
  readonly tenantFilter?: TenantFilter;
  /** Gives each job a lease token. A job that was leased once is never given to a worker without leases. */
  readonly withLease?: boolean;
}

export interface CancelProcessInstanceRequest {
  readonly processInstanceKey?: Int64Input;
  readonly operationReference?: Int64Input;
}

export type CancelProcessInstanceResponse = Readonly<Record<never, never>>;

export interface CompleteJobRequest {
  readonly jobKey?: Int64Input;
  /** The variables, as a JSON object. */
  readonly variables?: string;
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
  readonly activateElements?: readonly JobResultActivateElement[];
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
  readonly values?: readonly string[];
}

export interface JobResultActivateElement {
  readonly elementId?: string;
  /** The variables, as a JSON object. */
  readonly variables?: string;
}

export type CompleteJobResponse = Readonly<Record<never, never>>;

export interface CreateProcessInstanceRequest {
  /** The process definition to start. It is used only if bpmnProcessId is empty. */
  readonly processDefinitionKey?: Int64Input;
  readonly bpmnProcessId?: string;
  /** The version of the process to start, or -1 for the latest. */
  readonly version?: number;
  /** The variables, as a JSON object. */
  readonly variables?: string;
  /** The elements at which the instance starts. With an empty list, it starts at the none start event. */
  readonly startInstructions?: readonly ProcessInstanceCreationStartInstruction[];
  readonly tenantId?: string;
  readonly operationReference?: Int64Input;
  readonly runtimeInstructions?: readonly ProcessInstanceCreationRuntimeInstruction[];
  readonly tags?: readonly string[];
  readonly businessId?: string;
}

export interface ProcessInstanceCreationRuntimeInstruction {
  readonly terminate?: TerminateProcessInstanceInstruction;
}

export interface TerminateProcessInstanceInstruction {
  /** The instance is terminated when this element has completed or was terminated. */
  readonly afterElementId?: string;
}

export interface ProcessInstanceCreationStartInstruction {
  readonly elementId?: string;
}

export interface CreateProcessInstanceResponse {
  readonly processDefinitionKey: string;
  readonly bpmnProcessId: string;
  readonly version: number;
  readonly processInstanceKey: string;
  readonly tenantId: string;
  /** Since 8.9. The tags of the process instance. */
  readonly tags?: readonly string[];
  readonly businessId?: string;
}

export interface CreateProcessInstanceWithResultRequest {
  readonly request?: CreateProcessInstanceRequest;
  /** How long to wait for the result, in milliseconds. 0 or less selects the gateway's default. */
  readonly requestTimeout?: Int64Input;
  /** The names of the variables to return. An empty list returns all variables of the root scope. */
  readonly fetchVariables?: readonly string[];
}

export interface CreateProcessInstanceWithResultResponse {
  readonly processDefinitionKey: string;
  readonly bpmnProcessId: string;
  readonly version: number;
  readonly processInstanceKey: string;
  /** The variables, as a JSON object. */
  readonly variables: string;
  readonly tenantId: string;
  /** Since 8.9. The tags of the process instance. */
  readonly tags?: readonly string[];
  readonly businessId?: string;
}

export interface EvaluateDecisionRequest {
  readonly decisionKey?: Int64Input;
  /** The id of the decision. If it is set, decisionKey is ignored. */
  readonly decisionId?: string;
  /** The variables, as a JSON object. */
  readonly variables?: string;
  readonly tenantId?: string;
}

export interface EvaluateDecisionResponse {
  readonly decisionKey: string;
  readonly decisionId: string;
  readonly decisionName: string;
  readonly decisionVersion: number;
  readonly decisionRequirementsId: string;
  readonly decisionRequirementsKey: string;
  /** The decision's result as JSON text; empty if the evaluation failed. */
  readonly decisionOutput: string;
  /** The evaluated decisions in the order of their evaluation, so required decisions come first. */
  readonly evaluatedDecisions: readonly EvaluatedDecision[];
  /** This field and failureMessage are only set if the evaluation failed. */
  readonly failedDecisionId: string;
  readonly failureMessage: string;
  readonly tenantId: string;
  readonly decisionInstanceKey: string;
  /** Since 8.9. The same as decisionInstanceKey. */
  readonly decisionEvaluationKey?: string;
}

export interface EvaluatedDecision {
  readonly decisionKey: string;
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
  readonly decisionEvaluationInstanceKey?: string;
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
  readonly processes?: readonly ProcessRequestObject[];
}

export interface ProcessRequestObject {
  readonly name?: string;
  readonly definition?: Uint8Array;
}

export interface DeployProcessResponse {
  readonly key: string;
  readonly processes: readonly ProcessMetadata[];
}

export interface DeployResourceRequest {
  readonly resources?: readonly Resource[];
  readonly tenantId?: string;
}

export interface Resource {
  /** The file name, whose extension (.bpmn, .dmn or .form) decides the type of the resource. */
  readonly name?: string;
  readonly content?: Uint8Array;
}

export interface DeployResourceResponse {
  readonly key: string;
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
  readonly processDefinitionKey: string;
  readonly resourceName: string;
  readonly tenantId: string;
}

export interface DecisionMetadata {
  readonly dmnDecisionId: string;
  readonly dmnDecisionName: string;
  readonly version: number;
  readonly decisionKey: string;
  readonly dmnDecisionRequirementsId: string;
  readonly decisionRequirementsKey: string;
  readonly tenantId: string;
}

export interface DecisionRequirementsMetadata {
  readonly dmnDecisionRequirementsId: string;
  readonly dmnDecisionRequirementsName: string;
  readonly version: number;
  readonly decisionRequirementsKey: string;
  readonly resourceName: string;
  readonly tenantId: string;
}

export interface FormMetadata {
  readonly formId: string;
  readonly version: number;
  readonly formKey: string;
  readonly resourceName: string;
  readonly tenantId: string;
}

export interface FailJobRequest {
  readonly jobKey?: Int64Input;
  readonly retries?: number;
  readonly errorMessage?: string;
  /** The delay in milliseconds before the job can be activated again. */
  readonly retryBackOff?: Int64Input;
  /** The variables, as a JSON object. */
  readonly variables?: string;
  /** The lease token of the activation. It is required if the job was activated with a lease. */
  readonly jobLeaseToken?: string;
}

export type FailJobResponse = Readonly<Record<never, never>>;

export interface ThrowErrorRequest {
  readonly jobKey?: Int64Input;
  readonly errorCode?: string;
  readonly errorMessage?: string;
  /** The variables, as a JSON object. */
  readonly variables?: string;
  /** The lease token of the activation. It is required if the job was activated with a lease. */
  readonly jobLeaseToken?: string;
}

export type ThrowErrorResponse = Readonly<Record<never, never>>;

export interface PublishMessageRequest {
  readonly name?: string;
  readonly correlationKey?: string;
  /** How long the message is buffered, in milliseconds. */
  readonly timeToLive?: Int64Input;
  readonly messageId?: string;
  /** The variables, as a JSON object. */
  readonly variables?: string;
  readonly tenantId?: string;
  /** The message only correlates to a waiting instance with this business id, and an instance that it starts gets the id. */
  readonly businessId?: string;
}

export interface PublishMessageResponse {
  readonly key: string;
  readonly tenantId: string;
}

export interface ResolveIncidentRequest {
  readonly incidentKey?: Int64Input;
  readonly operationReference?: Int64Input;
}

export type ResolveIncidentResponse = Readonly<Record<never, never>>;

export interface SetVariablesRequest {
  readonly elementInstanceKey?: Int64Input;
  /** The variables, as a JSON object. */
  readonly variables?: string;
  /** Whether to set the variables in exactly this scope. Otherwise each goes to the scope that has it, or else to the root scope. */
  readonly local?: boolean;
  readonly operationReference?: Int64Input;
}

export interface SetVariablesResponse {
  readonly key: string;
}

export type TopologyRequest = Readonly<Record<never, never>>;

export interface TopologyResponse {
  readonly brokers: readonly BrokerInfo[];
  readonly clusterSize: number;
  readonly partitionsCount: number;
  readonly replicationFactor: number;
  readonly gatewayVersion: string;
  /** Since 8.9. The id of the cluster. */
  readonly clusterId?: string;
  /** The gateway's Grevy release. Grevy sends it in a gRPC trailer. The property is not enumerable. */
  readonly grevyVersion?: string | undefined;
  /** An ID of the server that can change at a restart. Grevy sends it over gRPC. It is not enumerable. */
  readonly installationId?: string | undefined;
  /** Whether the server masks variables. Grevy sends this over gRPC. It is not enumerable. */
  readonly hasMasks?: boolean | undefined;
  /** The IDs of the brokers that are down, if any, which `brokers` omits. Grevy sends them over gRPC. */
  readonly downBrokerIds?: readonly number[];
  /** Set if the server is a copy that was restored from a backup. Grevy sends this over gRPC. */
  readonly isCopy?: true;
}

export interface BrokerInfo {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly partitions: readonly Partition[];
  readonly version: string;
  /** Since 8.10. The node id as text. */
  readonly brokerId?: string;
  /** Since 8.10. The broker's zone; empty if it has none. */
  readonly zone?: string;
}

export interface Partition {
  readonly partitionId: number;
  readonly role: PartitionBrokerRole;
  readonly health: PartitionBrokerHealth;
}

export interface UpdateJobRetriesRequest {
  readonly jobKey?: Int64Input;
  readonly retries?: number;
  readonly operationReference?: Int64Input;
  /** The lease token of the activation. It is optional, and is checked only if it is sent. */
  readonly jobLeaseToken?: string;
}

export type UpdateJobRetriesResponse = Readonly<Record<never, never>>;

export interface UpdateJobTimeoutRequest {
  readonly jobKey?: Int64Input;
  /** The job's new timeout, in milliseconds from now. */
  readonly timeout?: Int64Input;
  readonly operationReference?: Int64Input;
  /** The lease token of the activation. It is optional, and is checked only if it is sent. */
  readonly jobLeaseToken?: string;
}

export type UpdateJobTimeoutResponse = Readonly<Record<never, never>>;

export interface UpdateJobPriorityRequest {
  readonly jobKey?: Int64Input;
  /** The job's new priority. This field is required. */
  readonly priority?: number;
  readonly operationReference?: Int64Input;
  /** The lease token of the activation. It is optional, and is checked only if it is sent. */
  readonly jobLeaseToken?: string;
}

export type UpdateJobPriorityResponse = Readonly<Record<never, never>>;

export interface AssignProcessInstanceBusinessIdRequest {
  readonly processInstanceKey?: Int64Input;
  readonly businessId?: string;
}

export type AssignProcessInstanceBusinessIdResponse = Readonly<Record<never, never>>;

export interface ModifyProcessInstanceRequest {
  readonly processInstanceKey?: Int64Input;
  readonly activateInstructions?: readonly ActivateInstruction[];
  readonly terminateInstructions?: readonly TerminateInstruction[];
  readonly operationReference?: Int64Input;
  readonly moveInstructions?: readonly MoveInstruction[];
}

export interface ActivateInstruction {
  readonly elementId?: string;
  /** The ancestor scope in which to activate the element. With 0 or less, the engine chooses it. */
  readonly ancestorElementInstanceKey?: Int64Input;
  readonly variableInstructions?: readonly VariableInstruction[];
}

export interface VariableInstruction {
  /** The variables, as a JSON object. */
  readonly variables?: string;
  /** The id of the element whose scope gets the variables; empty for the process instance. */
  readonly scopeId?: string;
}

export interface TerminateInstruction {
  readonly elementInstanceKey?: Int64Input;
  /** Selects all active instances of this element, as an alternative to an element instance key. */
  readonly elementId?: string;
}

export interface MoveInstruction {
  readonly sourceElementInstanceKey?: Int64Input;
  /** Selects all active instances of this element, as an alternative to an element instance key. */
  readonly sourceElementId?: string;
  readonly targetElementId?: string;
  readonly variableInstructions?: readonly VariableInstruction[];
  /** The ancestor scope in which to activate the element. With 0 or less, the engine chooses it. */
  readonly ancestorElementInstanceKey?: Int64Input;
  readonly inferAncestorScopeFromSourceHierarchy?: boolean;
  readonly useSourceParentKeyAsAncestorScopeKey?: boolean;
}

export type ModifyProcessInstanceResponse = Readonly<Record<never, never>>;

export interface MigrateProcessInstanceRequest {
  readonly processInstanceKey?: Int64Input;
  readonly migrationPlan?: MigrationPlan;
  readonly operationReference?: Int64Input;
}

export interface MigrationPlan {
  readonly targetProcessDefinitionKey?: Int64Input;
  readonly mappingInstructions?: readonly MappingInstruction[];
}

export interface MappingInstruction {
  readonly sourceElementId?: string;
  readonly targetElementId?: string;
}

export type MigrateProcessInstanceResponse = Readonly<Record<never, never>>;

export interface DeleteResourceRequest {
  readonly resourceKey?: Int64Input;
  readonly operationReference?: Int64Input;
  readonly deleteHistory?: boolean;
}

export interface DeleteResourceResponse {
  /** Since 8.9. The key of the deleted resource. */
  readonly resourceKey?: string;
  /** The batch operation that deletes the resource's history. It is only set if history is deleted. */
  readonly batchOperation?: BatchOperationCreatedResult;
}

export interface BatchOperationCreatedResult {
  readonly batchOperationKey: string;
  readonly batchOperationType: BatchOperationTypeEnum;
}

export interface BroadcastSignalRequest {
  readonly signalName?: string;
  /** The variables, as a JSON object. */
  readonly variables?: string;
  readonly tenantId?: string;
}

export interface BroadcastSignalResponse {
  readonly key: string;
  readonly tenantId: string;
}

export interface EvaluateConditionalRequest {
  readonly tenantId?: string;
  /** The process definition to evaluate. If it is absent, the latest version of every process is evaluated. */
  readonly processDefinitionKey?: Int64Input;
  /** The variables, as a JSON object. */
  readonly variables?: string;
}

export interface EvaluateConditionalResponse {
  readonly processInstances: readonly ProcessInstanceReference[];
  readonly conditionalEvaluationKey: string;
  readonly tenantId: string;
}

export interface ProcessInstanceReference {
  readonly processDefinitionKey: string;
  readonly processInstanceKey: string;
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
