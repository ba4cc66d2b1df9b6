/**
 * A client of the gateway, with one method for each call of the protocol.
 *
 * Requests and responses use the names of gateway.proto. In addition, variables may be objects, the default tenant is filled in,
 * and calls that wait at the gateway get a longer timeout.
 */
import type { Runtime } from '@grevy/protocol';
import { resolveSettings, type ClientOptions, type ClientSettings } from './client-settings.js';
import { GatewayChannel, type CallOptions } from './gateway-channel.js';
import { GrpcTransport } from './grpc/grpc-transport.js';
import type { Tracing } from './instrumentation.js';
import {
  parsedObject,
  variablesText,
  type JsonMapper,
  type JsonObject,
  type JsonValue,
  type Variables,
} from './json-mapper.js';
import { KeyedStarts, type StartName } from './keyed-starts.js';
import { WAITING_CALL_GRACE_MS, YIELD_TIMEOUT_MS } from './limits.js';
import type { DeploymentWarnings } from '@grevy/protocol/model-warnings';
import type * as messages from '@grevy/protocol/gateway-messages/client';
import { CaseClient } from './rest/case-client.js';
import { DocumentClient } from './rest/document-client.js';
import { waitAtGateway } from './rest/instance-waits.js';
import { type CorrelateMessageResponse, correlationCall } from './rest/message-correlation.js';
import type { WaitForNextStepRequest, WaitForNextStepResponse } from './rest/next-step.js';
import {
  forcedCancellationCall,
  suspensionCall,
  type SuspensionRequest,
} from './rest/process-instance-requests.js';
import { RestCaller } from './rest/rest-calls.js';
import { UserTaskClient } from './rest/user-task-client.js';
import { rowSkipCall, type SkipRowRequest, type SkipRowResponse } from './rest/row-skip.js';
import * as edits from './rest/variable-edits.js';
import type { DecisionOutput, JobTypes, ProcessTypes } from './typed/model-types.js';
import type {
  DecisionId,
  IfTyped,
  JobType,
  MessageName,
  ProcessId,
  SignalName,
  Unchecked,
} from './typed/names.js';
import type * as typed from './typed/requests.js';
import { withResult, type ProcessResult, type WithResult } from './typed/result.js';
import type { Literal } from './typed/variables.js';
import { waitAtMost } from './wait-at-most.js';
import type { JobGateway, JobResultInput } from './worker/job-gateway.js';
import type { JobWorkerOptions, PlainUnlessCalled } from './worker/job-worker-options.js';
import { JobWorker, type CloseOptions } from './worker/job-worker.js';
import { noteIfReport } from './worker/unreported-jobs.js';

type Answer<N extends keyof messages.UnaryCalls> = Promise<
  messages.UnaryCalls[N]['response'] &
    (N extends 'DeployResource' | 'DeployProcess' ? DeploymentWarnings : unknown)
>;

/**
 * @example
 * const client = new GrevyClient({ address: 'localhost:26500' });
 * await client.deployResource({ resources: [{ name: 'order.bpmn', content: await readFile('order.bpmn') }] });
 * await client.createProcessInstance({ bpmnProcessId: 'order', variables: { total: 5 } });
 * await client.close();
 */
export class GrevyClient implements JobGateway {
  readonly settings: ClientSettings;
  readonly cases: CaseClient;
  readonly userTasks: UserTaskClient;
  readonly documents: DocumentClient;
  readonly #channel: GatewayChannel;
  readonly #keyedStarts: KeyedStarts;
  readonly #rest: RestCaller;
  readonly #workers = new Set<JobWorker>();
  #isClosing = false;

  /** Creates a client. It does not connect until its first call. */
  constructor(options: ClientOptions = {}) {
    this.settings = resolveSettings(options);
    const transport = options.transport ?? new GrpcTransport(this.settings);
    this.#channel = new GatewayChannel(this.settings, transport);
    this.#keyedStarts = new KeyedStarts(this.#channel, transport);
    this.#rest = new RestCaller(this.#channel, this.settings, options.transport);
    this.cases = new CaseClient(this.#rest, this.settings);
    this.userTasks = new UserTaskClient(this.#rest, this.settings);
    this.documents = new DocumentClient(this.#rest, this.jsonMapper);
  }

  get jsonMapper(): JsonMapper {
    return this.settings.jsonMapper;
  }

  get tracing(): Tracing {
    return this.settings.tracing;
  }

  get runtime(): Runtime {
    return this.settings.runtime;
  }

  /**
   * Parses the variables or headers of a response. With the default JSON mapper, integers beyond 2^53 become bigints.
   * @throws SyntaxError or TypeError if the text is not a JSON object
   */
  parseVariables(text: string): JsonObject {
    return parsedObject(text, this.jsonMapper);
  }

  /**
   * Makes any unary call with a plain protocol request.
   * @throws GatewayError if the gateway rejects the call or is unreachable
   */
  call<N extends keyof messages.UnaryCalls>(
    name: N,
    request: messages.UnaryCalls[N]['request'],
    options?: CallOptions,
  ): Answer<N> {
    noteIfReport(name, request);
    // The cast is safe, because the result type only adds optional fields, such as the warnings that the transports set.
    return this.#channel.unary(name, request, options) as Answer<N>;
  }

  topology(options?: CallOptions): Answer<'Topology'> {
    return this.call('Topology', {}, options);
  }

  /** Deploys resources. The response has `warnings` if they contain something that can be deployed but is not executed. */
  deployResource(request: messages.DeployResourceRequest, options?: CallOptions): Answer<'DeployResource'> {
    return this.call('DeployResource', { ...request, ...this.#tenant(request) }, options);
  }

  async createProcessInstance<P extends ProcessId = Unchecked>(
    request: typed.Creation<P>,
    options?: CallOptions,
  ): Answer<'CreateProcessInstance'> {
    return this.#start('CreateProcessInstance', this.#creation(request), request.idempotencyKey, options);
  }

  /**
   * Starts a process instance and resolves when it has completed. `result` has its variables as an object.
   * @param request its `requestTimeout` is how long the gateway waits, in ms
   */
  async createProcessInstanceWithResult<
    P extends ProcessId = Unchecked,
    Fetched extends ProcessTypes<P>['variableName'] = never,
  >(
    request: typed.Creation<P> & {
      readonly requestTimeout?: number;
      readonly fetchVariables?: readonly IfTyped<Fetched, string>[];
    },
    options?: CallOptions,
  ): Promise<messages.CreateProcessInstanceWithResultResponse & WithResult<ProcessResult<P, Fetched>>> {
    const { requestTimeout = this.settings.requestTimeoutMs, fetchVariables = [], ...creation } = request;
    const response = await this.#start(
      'CreateProcessInstanceWithResult',
      { request: this.#creation(creation), requestTimeout, fetchVariables },
      request.idempotencyKey,
      { timeoutMs: requestTimeout + WAITING_CALL_GRACE_MS, ...options },
    );
    return withResult(response, () => this.parseVariables(response.variables));
  }

  /**
   * Waits until the instance, or one that it has called, has an open user task or an incident or has reached one of `elementIds`, or
   * until the instance has ended. A timeout is a status and no error. The call only reads, and goes to the REST API.
   */
  waitForNextStep(request: WaitForNextStepRequest, options?: CallOptions): Promise<WaitForNextStepResponse> {
    return waitAtGateway('WaitForNextStep', this.#rest, this.settings, request, options);
  }

  /** Assigns a business id to a root instance that has none. This works only while business ids are not required to be unique. */
  assignProcessInstanceBusinessId(
    request: messages.AssignProcessInstanceBusinessIdRequest,
    options?: CallOptions,
  ): Answer<'AssignProcessInstanceBusinessId'> {
    return this.call('AssignProcessInstanceBusinessId', request, options);
  }

  /**
   * Cancels a process instance. With `skipListeners`, its `canceling` and `cancel` listeners do not run, and the call goes to the
   * REST API.
   */
  async cancelProcessInstance(
    {
      skipListeners,
      ...request
    }: messages.CancelProcessInstanceRequest & { readonly skipListeners?: boolean },
    options?: CallOptions,
  ): Answer<'CancelProcessInstance'> {
    if (skipListeners !== true) return this.call('CancelProcessInstance', request, options);
    await this.#rest.call('CancelWithOptions', forcedCancellationCall(request), options);
    return {};
  }

  /**
   * Suspends the instance, which makes no progress until it is resumed. The call goes to the REST API.
   * @throws GatewayError (FAILED_PRECONDITION) if the instance is suspended already
   */
  async suspendProcessInstance(request: SuspensionRequest, options?: CallOptions): Promise<void> {
    await this.#rest.call('SuspendProcessInstance', suspensionCall(request), options);
  }

  /**
   * Resumes a suspended process instance. The call goes to the REST API.
   * @throws GatewayError (FAILED_PRECONDITION) if the instance is not suspended
   */
  async resumeProcessInstance(request: SuspensionRequest, options?: CallOptions): Promise<void> {
    await this.#rest.call('ResumeProcessInstance', suspensionCall(request), options);
  }

  modifyProcessInstance(request: typed.Modification, options?: CallOptions): Answer<'ModifyProcessInstance'> {
    return this.call('ModifyProcessInstance', request, options);
  }

  migrateProcessInstance(request: typed.Migration, options?: CallOptions): Answer<'MigrateProcessInstance'> {
    return this.call('MigrateProcessInstance', request, options);
  }

  /** Polls for jobs. Each response contains the jobs of one partition. Nothing is yielded if no job is available in time. */
  activateJobs(
    request: typed.Activation<messages.ActivateJobsRequest> & { readonly requestTimeout?: number },
    options?: CallOptions,
  ): AsyncGenerator<messages.ActivateJobsResponse, void, undefined> {
    const { requestTimeout = this.settings.requestTimeoutMs } = request;
    return this.#channel.stream(
      'ActivateJobs',
      { ...request, ...this.#tenants(request), requestTimeout },
      { timeoutMs: Math.max(requestTimeout, 0) + WAITING_CALL_GRACE_MS, ...options },
    );
  }

  /** Yields jobs as the gateway pushes them, until the caller leaves the loop. */
  streamActivatedJobs(
    request: typed.Activation<messages.StreamActivatedJobsRequest>,
    options?: CallOptions,
  ): AsyncGenerator<messages.ActivatedJob, void, undefined> {
    return this.#channel.stream('StreamActivatedJobs', { ...request, ...this.#tenants(request) }, options);
  }

  async completeJob(
    {
      result,
      ...request
    }: typed.WithAnyVariables<Omit<messages.CompleteJobRequest, 'result'>> & {
      readonly result?: JobResultInput;
    },
    options?: CallOptions,
  ): Answer<'CompleteJob'> {
    if (result === undefined) return this.call('CompleteJob', this.#withText(request), options);
    const activateElements = (result.activateElements ?? []).map((element) => this.#withText(element));
    return this.call(
      'CompleteJob',
      { ...this.#withText(request), result: { ...result, activateElements } },
      options,
    );
  }

  async failJob(
    request: typed.WithAnyVariables<messages.FailJobRequest>,
    options?: CallOptions,
  ): Answer<'FailJob'> {
    return this.call('FailJob', this.#withText(request), options);
  }

  async throwError(request: typed.ThrownError, options?: CallOptions): Answer<'ThrowError'> {
    return this.call('ThrowError', this.#withText(request), options);
  }

  updateJobRetries(
    request: messages.UpdateJobRetriesRequest,
    options?: CallOptions,
  ): Answer<'UpdateJobRetries'> {
    return this.call('UpdateJobRetries', request, options);
  }

  updateJobTimeout(
    request: messages.UpdateJobTimeoutRequest,
    options?: CallOptions,
  ): Answer<'UpdateJobTimeout'> {
    return this.call('UpdateJobTimeout', request, options);
  }

  updateJobPriority(
    request: messages.UpdateJobPriorityRequest,
    options?: CallOptions,
  ): Answer<'UpdateJobPriority'> {
    return this.call('UpdateJobPriority', request, options);
  }

  async setVariables(
    request: typed.WithAnyVariables<messages.SetVariablesRequest>,
    options?: CallOptions,
  ): Answer<'SetVariables'> {
    return this.call('SetVariables', this.#withText(request), options);
  }

  /** Changes variables by path, and reports where an old value remains. The call goes to the REST API. */
  async editVariables(
    request: edits.EditVariablesRequest,
    options?: CallOptions,
  ): Promise<edits.EditVariablesResponse> {
    const call = edits.variableEditsCall(request, this.jsonMapper);
    return (await this.#rest.call('EditVariables', call, options)) as edits.EditVariablesResponse;
  }

  /**
   * Edits variables by path to fix the cause of an incident. Local copies of those variables that the failed element reads, such
   * as mapped inputs, are recomputed. The incident is not resolved. The call goes to the REST API.
   */
  async correctIncident(
    request: edits.CorrectIncidentRequest,
    options?: CallOptions,
  ): Promise<edits.CorrectIncidentResponse> {
    const call = edits.correctionCall(request, this.jsonMapper);
    return (await this.#rest.call('CorrectIncident', call, options)) as edits.CorrectIncidentResponse;
  }

  /** Skips a failed, running or future row of a multi-instance loop. The call goes to the REST API. */
  async skipRow(request: SkipRowRequest, options?: CallOptions): Promise<SkipRowResponse> {
    return (await this.#rest.call('SkipRow', rowSkipCall(request), options)) as SkipRowResponse;
  }

  resolveIncident(
    request: messages.ResolveIncidentRequest,
    options?: CallOptions,
  ): Answer<'ResolveIncident'> {
    return this.call('ResolveIncident', request, options);
  }

  async publishMessage<M extends MessageName>(
    request: typed.Publication<M>,
    options?: CallOptions,
  ): Answer<'PublishMessage'> {
    const timeToLive: messages.Int64Input = request.timeToLive ?? this.settings.messageTimeToLiveMs;
    return this.call(
      'PublishMessage',
      { ...this.#withText(request), ...this.#tenant(request), timeToLive },
      options,
    );
  }

  /**
   * Resolves once an instance has received the message, so a following `waitForNextStep` sees its effect. The message is not
   * buffered, and the call goes to the REST API.
   * @throws GatewayError (NOT_FOUND) if no instance has received the message
   */
  async correlateMessage<M extends MessageName>(
    request: typed.Correlation<M>,
    options?: CallOptions,
  ): Promise<CorrelateMessageResponse> {
    const call = correlationCall({ ...this.#withText(request), ...this.#tenant(request) });
    return (await this.#rest.call('CorrelateMessage', call, options)) as CorrelateMessageResponse;
  }

  async broadcastSignal<S extends SignalName>(
    request: typed.Broadcast<S>,
    options?: CallOptions,
  ): Answer<'BroadcastSignal'> {
    return this.call('BroadcastSignal', { ...this.#withText(request), ...this.#tenant(request) }, options);
  }

  /** Starts a process instance at each conditional start event whose condition the variables meet. */
  async evaluateConditional(
    request: typed.WithAnyVariables<messages.EvaluateConditionalRequest>,
    options?: CallOptions,
  ): Answer<'EvaluateConditional'> {
    return this.call(
      'EvaluateConditional',
      { ...this.#withText(request), ...this.#tenant(request) },
      options,
    );
  }

  /** Evaluates a decision. `result` is its value, and reading `result` throws the `failureMessage` if the evaluation failed. */
  async evaluateDecision<D extends DecisionId = Unchecked>(
    request: typed.Evaluation<D>,
    options?: CallOptions,
  ): Promise<messages.EvaluateDecisionResponse & WithResult<DecisionOutput<D>>> {
    const response = await this.call(
      'EvaluateDecision',
      { ...this.#withText(request), ...this.#tenant(request) },
      options,
    );
    return withResult(response, () => {
      if (response.failureMessage !== '') throw new Error(response.failureMessage);
      return this.jsonMapper.parse(response.decisionOutput) as JsonValue;
    });
  }

  deleteResource(request: messages.DeleteResourceRequest, options?: CallOptions): Answer<'DeleteResource'> {
    return this.call('DeleteResource', request, options);
  }

  /**
   * Starts a worker, which runs until it or the client is closed.
   * @throws RangeError for an invalid numeric option, or Error if the client is closed
   */
  openWorker<
    T extends JobType,
    Input = JobTypes<T>['input'],
    Output = JobTypes<T>['output'],
    Result extends Literal = Literal,
    Use extends string = 'call',
  >(options: JobWorkerOptions<T, Input, Output, Result> & PlainUnlessCalled<Use>): JobWorker {
    if (this.#isClosing) throw new Error('Expected the client to be open, but it is closed');
    const defaults = Object.entries(this.settings.workerDefaults).filter(([, value]) => value !== undefined);
    const worker = new JobWorker<T, Input, Output, Result>(this, {
      ...Object.fromEntries(defaults),
      ...options,
    });
    this.#workers.add(worker);
    void worker.closed.then(() => this.#workers.delete(worker));
    return worker;
  }

  /**
   * Ends the job streams, closes the workers, which finish their jobs, and then the connection. Other calls in flight still get
   * their responses, and later calls fail with CANCELLED.
   * @returns the jobs that were not finished by the deadline
   */
  async close(options?: CloseOptions): Promise<readonly messages.ActivatedJob[]> {
    this.#isClosing = true;
    const workers = Promise.all([...this.#workers].map((worker) => worker.close(options)));
    const yielded = this.#channel.unreadJobs.close();
    const deadlineMs = options?.deadlineMs;
    await (deadlineMs === undefined
      ? yielded
      : waitAtMost(this.runtime, deadlineMs + YIELD_TIMEOUT_MS, yielded));
    const unfinished = await workers;
    this.#channel.close();
    this.#rest.close();
    return unfinished.flat();
  }

  #start<N extends StartName>(
    name: N,
    request: messages.UnaryCalls[N]['request'],
    idempotencyKey: string | undefined,
    options: CallOptions | undefined,
  ): Promise<messages.UnaryCalls[N]['response']> {
    if (idempotencyKey === undefined) return this.call(name, request, options);
    return this.#keyedStarts.send(name, request, idempotencyKey, options);
  }

  #creation({
    idempotencyKey: _,
    ...request
  }: typed.Creation<string>): messages.CreateProcessInstanceRequest {
    return { version: -1, ...this.#withText(request), ...this.#tenant(request) };
  }

  #withText<R extends { readonly variables?: Variables }>(request: R): R & { readonly variables: string } {
    return { ...request, variables: variablesText(request.variables, this.jsonMapper) };
  }

  #tenant(request: { readonly tenantId?: string }): { readonly tenantId?: string } {
    const { tenantId = this.settings.tenantId } = request;
    return tenantId === undefined ? {} : { tenantId };
  }

  #tenants(request: { readonly tenantIds?: readonly string[] }): { readonly tenantIds?: readonly string[] } {
    const { tenantId } = this.settings;
    return tenantId === undefined || request.tenantIds !== undefined ? {} : { tenantIds: [tenantId] };
  }
}
