/** The table of all gRPC calls that the gateway serves, by name. */
import type { ServerStreamingCalls, UnaryCalls } from '../grpc/messages.js';
import { activateJobsRpc } from './activate-jobs.js';
import { assignProcessInstanceBusinessIdRpc } from './assign-process-instance-business-id.js';
import { broadcastSignalRpc } from './broadcast-signal.js';
import { cancelProcessInstanceRpc } from './cancel-process-instance.js';
import { completeJobRpc } from './complete-job.js';
import { createProcessInstanceRpc, createProcessInstanceWithResultRpc } from './create-process-instance.js';
import { deleteResourceRpc } from './delete-resource.js';
import { deployProcessRpc } from './deploy-process.js';
import { deployResourceRpc } from './deploy-resource.js';
import { evaluateConditionalRpc } from './evaluate-conditional.js';
import { evaluateDecisionRpc } from './evaluate-decision.js';
import { failJobRpc } from './fail-job.js';
import { migrateProcessInstanceRpc } from './migrate-process-instance.js';
import { modifyProcessInstanceRpc } from './modify-process-instance.js';
import { publishMessageRpc } from './publish-message.js';
import { resolveIncidentRpc } from './resolve-incident.js';
import type { Deliveries, ServerStreamingRpc } from './server-streaming-rpc.js';
import { setVariablesRpc } from './set-variables.js';
import { streamActivatedJobsRpc } from './stream-activated-jobs.js';
import { throwErrorRpc } from './throw-error.js';
import { topologyRpc } from './topology.js';
import type { UnaryRpc } from './unary-rpc.js';
import { updateJobPriorityRpc } from './update-job-priority.js';
import { updateJobRetriesRpc } from './update-job-retries.js';
import { updateJobTimeoutRpc } from './update-job-timeout.js';

export const UNARY_RPCS: { readonly [N in keyof UnaryCalls]: UnaryRpc<N> } = {
  Topology: topologyRpc,
  DeployResource: deployResourceRpc,
  DeployProcess: deployProcessRpc,
  DeleteResource: deleteResourceRpc,
  CreateProcessInstance: createProcessInstanceRpc,
  CreateProcessInstanceWithResult: createProcessInstanceWithResultRpc,
  CancelProcessInstance: cancelProcessInstanceRpc,
  ModifyProcessInstance: modifyProcessInstanceRpc,
  MigrateProcessInstance: migrateProcessInstanceRpc,
  AssignProcessInstanceBusinessId: assignProcessInstanceBusinessIdRpc,
  SetVariables: setVariablesRpc,
  CompleteJob: completeJobRpc,
  FailJob: failJobRpc,
  ThrowError: throwErrorRpc,
  UpdateJobRetries: updateJobRetriesRpc,
  UpdateJobTimeout: updateJobTimeoutRpc,
  UpdateJobPriority: updateJobPriorityRpc,
  ResolveIncident: resolveIncidentRpc,
  PublishMessage: publishMessageRpc,
  BroadcastSignal: broadcastSignalRpc,
  EvaluateDecision: evaluateDecisionRpc,
  EvaluateConditional: evaluateConditionalRpc,
};

export const STREAMING_RPCS: {
  readonly [N in keyof ServerStreamingCalls]: ServerStreamingRpc<
    N,
    Deliveries<ServerStreamingCalls[N]['response']>
  >;
} = {
  ActivateJobs: activateJobsRpc,
  StreamActivatedJobs: streamActivatedJobsRpc,
};

export function isUnary(name: string): name is keyof UnaryCalls {
  return Object.hasOwn(UNARY_RPCS, name);
}

export function isStreaming(name: string): name is keyof ServerStreamingCalls {
  return Object.hasOwn(STREAMING_RPCS, name);
}

export const RPC_NAMES: readonly string[] = [...Object.keys(UNARY_RPCS), ...Object.keys(STREAMING_RPCS)];
