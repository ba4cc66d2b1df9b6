// A program as somebody has written it with @grevy/client of the released commit: each export, with its arguments and types of
// then. It is only added to: a line that has to change here is a broken promise.
import { readFileSync } from 'node:fs';
import {
  CLIENT_VERSION,
  DEFAULT_AUTHORIZATION_URL,
  DEFAULT_RETRY_POLICY,
  DEFAULT_TOKEN_CACHE_FILE,
  EXACT_JSON,
  exponentialBackoff,
  GatewayError,
  GrevyClient,
  JobWorker,
  NO_RETRIES,
  PLAIN_JSON,
  TokenError,
  type ActivatedJob,
  type Backoff,
  type CallEnd,
  type CallInfo,
  type CallName,
  type CallOptions,
  type CallRetry,
  type ClientMetrics,
  type ClientOptions,
  type ClientSettings,
  type CloseOptions,
  type CloudCluster,
  type CreateProcessInstanceRequest,
  type CredentialsProvider,
  type JobContext,
  type JobError,
  type JobFailure,
  type JobGateway,
  type JobHandler,
  type JobOutcome,
  type JobSource,
  type JobWorkerMetrics,
  type JobWorkerOptions,
  type JsonMapper,
  type JsonObject,
  type JsonValue,
  type OAuthOptions,
  type RetryPolicy,
  type StatusDetail,
  type StatusName,
  type Tracing,
  type Variables,
  type WithVariables,
  type WorkerDefaults,
} from '@grevy/client';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';

const traced: string[] = [];
const ended: CallEnd[] = [];
const handled: JobOutcome[] = [];
const backoff: Backoff = (previousMs) => Math.min(previousMs * 2, 1_000);
const retry: Partial<RetryPolicy> = { maxAttempts: 3, maxTotalMs: 5_000, backoff };
const tracing: Tracing = {
  aroundCall: (info: CallInfo, run) => {
    const name: CallName = info.call;
    traced.push(name);
    info.headers.set('x-trace', info.address);
    return run();
  },
  streamOpened: () => () => undefined,
  aroundJob: (job, run) => {
    traced.push(`job ${job.type}`);
    return run();
  },
};
const metrics: ClientMetrics = {
  callEnded: (end) => void ended.push(end),
  callRetried: (again: CallRetry) => void again.delayMs,
};
const workerMetrics: JobWorkerMetrics = {
  jobsActivated: (_count, source: JobSource) => void source,
  jobsHandled: (_count, outcome) => void handled.push(outcome),
  jobsActive: () => undefined,
  streamOpened: () => undefined,
  leaseRenewed: () => undefined,
};
const credentials: CredentialsProvider = {
  applyCredentials: (headers) => {
    headers.set('authorization', 'Bearer none');
    return Promise.resolve();
  },
  shouldRetry: () => Promise.resolve(false),
};
const workerDefaults: Partial<WorkerDefaults> = { stream: false, pollIntervalMs: 10 };

let server: RunningServer;
let client: GrevyClient;

beforeAll(async () => {
  server = await startServer(['--ephemeral']);
  const options: ClientOptions = {
    address: server.address,
    tls: false,
    requestTimeoutMs: 10_000,
    keepAliveMs: 45_000,
    userAgent: 'shop/1.0',
    maxMessageSizeBytes: 4 * 1024 * 1024,
    messageTimeToLiveMs: 60_000,
    environment: {},
    jsonMapper: EXACT_JSON,
    ...{ retry, tracing, metrics, credentials, workerDefaults },
  };
  client = new GrevyClient(options);
  const resources = ['order.bpmn', 'straight.bpmn', 'discount.dmn'].map((name) => ({
    name,
    content: readFileSync(new URL(`models/${name}`, import.meta.url)),
  }));
  await client.deployResource({ resources });
});

afterAll(async () => {
  const close: CloseOptions = { deadlineMs: 1_000 };
  const left: readonly ActivatedJob[] = await client.close(close);
  expect(left).toEqual([]);
  await server.stop();
});

it('calls the gateway', async () => {
  const settings: ClientSettings = client.settings;
  expect(settings.userAgent).toBe('shop/1.0');
  const topology = await client.topology({ timeoutMs: 5_000 });
  expect(topology.brokers).toHaveLength(1);
  expect(await client.call('Topology', {})).toMatchObject({ clusterSize: 1 });
  const request: WithVariables<CreateProcessInstanceRequest> = {
    bpmnProcessId: 'order',
    variables: { total: 1n },
  };
  const created = await client.createProcessInstance(request, { retry: false, isRepeatable: false });
  expect(created).toMatchObject({ bpmnProcessId: 'order', version: 1 });
  await client.setVariables({
    elementInstanceKey: created.processInstanceKey,
    variables: '{"a":1}',
    local: true,
  });
  await client.modifyProcessInstance({
    processInstanceKey: created.processInstanceKey,
    activateInstructions: [{ elementId: 'work', ancestorElementInstanceKey: '-1', variableInstructions: [] }],
    terminateInstructions: [],
  });
  await client.cancelProcessInstance({ processInstanceKey: created.processInstanceKey });
  const result = await client.createProcessInstanceWithResult({
    bpmnProcessId: 'straight',
    variables: { a: 1, b: 2 },
    fetchVariables: ['a'],
    requestTimeout: 5_000,
  });
  const variables: JsonObject = client.parseVariables(result.variables);
  expect(variables).toEqual({ a: 1 });
  await client.publishMessage({ name: 'paid', correlationKey: 'a', variables: {} });
  await client.broadcastSignal({ signalName: 'alarm' });
  const decision = await client.evaluateDecision({ decisionId: 'discount', variables: { total: 200 } });
  expect(decision.decisionOutput).toBe('10');
  await client.deleteResource({ resourceKey: decision.decisionRequirementsKey ?? '' }).catch(() => undefined);
  expect(
    ended.some(({ call, code, attempts }) => call === 'Topology' && code === 'OK' && attempts === 1),
  ).toBe(true);
  expect(traced).toContain('PublishMessage');
});

it('activates and ends jobs', async () => {
  const jobs: ActivatedJob[] = [];
  for (let count = 0; count < 3; count += 1) await client.createProcessInstance({ bpmnProcessId: 'order' });
  const request = { type: 'work', worker: 'w', timeout: 60_000, maxJobsToActivate: 3, requestTimeout: 1_000 };
  for await (const answer of client.activateJobs(request)) jobs.push(...answer.jobs);
  const [first, second, third] = jobs.map(({ key }) => key);
  if (first === undefined || second === undefined || third === undefined) throw new Error('too few');
  await client.updateJobRetries({ jobKey: first, retries: 5 });
  await client.updateJobTimeout({ jobKey: first, timeout: 60_000 });
  await client.completeJob({ jobKey: first, variables: { done: true } });
  await client.failJob({ jobKey: second, retries: 0, errorMessage: 'no', retryBackOff: 0 });
  await client.throwError({ jobKey: third, errorCode: 'E', errorMessage: 'no' });
  const failure: unknown = await client
    .resolveIncident({ incidentKey: '2251799813699999' })
    .catch((error: unknown) => error);
  expect(failure).toBeInstanceOf(GatewayError);
  const { code, call, description, details, isUnsent } = failure as GatewayError;
  const status: StatusName = code;
  const statusDetails: readonly StatusDetail[] = details;
  expect([status, call, statusDetails, isUnsent]).toEqual(['NOT_FOUND', 'ResolveIncident', [], false]);
  expect(description).toContain('resolve incident');
});

it('works on jobs', async () => {
  const seen: JsonValue[] = [];
  let onDone: () => void;
  const done = new Promise<void>((resolve) => (onDone = resolve));
  const handler: JobHandler = async (job: ActivatedJob, context: JobContext) => {
    seen.push(
      context.variables['n'] ?? null,
      context.variablesAs((variables) => Object.keys(variables).length),
    );
    expect(context.customHeaders).toEqual({});
    expect(context.signal.aborted).toBe(false);
    const failure: JobFailure = { errorMessage: 'again', retries: job.retries - 1, retryBackOffMs: 0 };
    const error: JobError = { errorCode: 'E', errorMessage: 'no', variables: {} };
    if (job.retries === 3) await context.fail(failure);
    else if (context.variables['n'] === 2) await context.throwError(error);
    else await context.complete({ done: true });
    if (job.retries < 3) onDone();
  };
  const options: JobWorkerOptions = {
    type: 'work',
    handler,
    name: 'shop',
    timeoutMs: 60_000,
    maxJobsActive: 2,
    concurrency: 1,
    stream: false,
    pollIntervalMs: 10,
    pollThreshold: 0.5,
    requestTimeoutMs: 1_000,
    fetchVariables: ['n'],
    backoff: exponentialBackoff,
    onError: (error, job) => void [error, job],
    metrics: workerMetrics,
  };
  const worker: JobWorker = client.openWorker(options);
  await client.createProcessInstance({ bpmnProcessId: 'order', variables: { n: 1 } });
  await done;
  expect(worker.jobsActive).toBeLessThanOrEqual(2);
  expect(await worker.close({ deadlineMs: 5_000 })).toEqual([]);
  await worker.closed;
  expect(seen).toEqual([1, 1, 1, 1]);
  expect(handled).toEqual(['failed', 'completed']);
});

it('streams jobs, also to a worker of its own making', async () => {
  const aborted = new AbortController();
  const options: CallOptions = { signal: aborted.signal };
  const jobs = client.streamActivatedJobs({ type: 'work', worker: 'w', timeout: 60_000 }, options);
  const next = jobs.next();
  await new Promise((resolve) => setTimeout(resolve, 200));
  await client.createProcessInstance({ bpmnProcessId: 'order' });
  expect((await next).value).toMatchObject({ type: 'work' });
  aborted.abort();
  await jobs.next().catch(() => undefined);
  const gateway: JobGateway = client;
  const worker = new JobWorker(gateway, {
    type: 'none',
    autoComplete: true,
    handler: () => Promise.resolve({}),
  });
  await worker.close();
});

it('has JSON, retries and names', () => {
  const mapper: JsonMapper = PLAIN_JSON;
  const variables: Variables = { a: 1 };
  expect(mapper.stringify(variables)).toBe('{"a":1}');
  expect(EXACT_JSON.parse('{"a":9007199254740993}')).toEqual({ a: 9007199254740993n });
  expect(DEFAULT_RETRY_POLICY.maxAttempts).toBeGreaterThan(1);
  expect(NO_RETRIES.maxAttempts).toBe(1);
  expect(exponentialBackoff(100)).toBeGreaterThan(0);
  expect(new TokenError('x')).toBeInstanceOf(Error);
  expect(
    [CLIENT_VERSION, DEFAULT_AUTHORIZATION_URL, DEFAULT_TOKEN_CACHE_FILE].every((text) => text !== ''),
  ).toBe(true);
  const oauth: OAuthOptions = {
    clientId: 'id',
    clientSecret: 'secret',
    audience: 'a',
    scope: 's',
    timeoutMs: 1_000,
  };
  const cloud: CloudCluster = { clusterId: 'c', region: 'bru-2' };
  const inCloud = new GrevyClient({ cloud, oauth, environment: {} });
  expect(inCloud.settings.address).toBe('c.bru-2.zeebe.camunda.io:443');
  expect(inCloud.settings.credentials).toBeDefined();
});
