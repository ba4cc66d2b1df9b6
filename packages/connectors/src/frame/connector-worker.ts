/** The job worker of one connector. It reads the job's model, runs the job, and reports the outcome to the engine. */
import {
  type ActivatedJob,
  GatewayError,
  type JobContext,
  type JobWorker,
  type StatusName,
} from '@grevy/client';
import { lackingInputsOf } from '@grevy/api/lacking-connector-inputs';
import { CAMUNDA_VARIABLE } from '@grevy/feel';
import { messageOf } from '@grevy/protocol/message-of';
import { CONNECTOR_WORKER } from '@grevy/protocol/restored-copy';
import { errorReasonOf } from '@grevy/protocol/error-reason';
import { BUILT_IN_CONNECTORS, type LazyConnector } from '../built-in-connectors.js';
import type { Connector } from '../connector.js';
import type { DeployedElement } from '../gateway/deployed-model.js';
import { DEFAULT_CONCURRENT_JOBS, DEFAULT_LEASE_MS, UNREADABLE_MODEL_BACKOFF_MS } from '../limits.js';
import { type ConnectorServices, loggedError } from '../services.js';
import { deliver } from './deliver-report.js';
import type { JobReport } from './job-report.js';
import { JobSlots } from './job-slots.js';
import { variableOf } from './lacking-inputs.js';
import { type ConnectorJob, runJob } from './run-job.js';

export interface WorkerOptions {
  /**
   * The most jobs of each connector that run at the same time; 48 by default. A single BPMN process can use two thirds of them.
   */
  readonly concurrency?: number | undefined;
  /** How long a job stays locked after its worker has died; a minute by default. */
  readonly leaseMs?: number | undefined;
  /** The tenants whose jobs are activated. By default, these are all tenants that the client's credentials are assigned to. */
  readonly tenantIds?: readonly string[] | undefined;
  /**
   * The host name that the e-mail connector sends in the SMTP greeting. By default, it is the fully qualified host name, or else
   * the sender's domain.
   */
  readonly ehloName?: string | undefined;
}

const TRANSIENT: ReadonlySet<StatusName> = new Set([
  'UNAVAILABLE',
  'DEADLINE_EXCEEDED',
  'RESOURCE_EXHAUSTED',
]);

const NO_FREE_SLOT =
  'The connector had no free slot for this process, and called nothing. The job keeps its retries.';

export function openConnectorWorker(
  entry: LazyConnector,
  services: ConnectorServices,
  options: WorkerOptions,
): JobWorker {
  const { client, log } = services;
  const tenantIds = options.tenantIds ?? client.settings.workerDefaults.tenantIds;
  const isBuiltIn = BUILT_IN_CONNECTORS.includes(entry);
  // Unsupported inputs are rejected only for a built-in connector, because a custom connector of the same type may support them.
  const lacking = isBuiltIn ? lackingInputsOf(entry.type) : [];
  // Fetch the unsupported inputs, so that a job that uses one can be rejected. Some of these inputs are allowed if they refer to
  // a stored credential. Such references begin with `camunda`, so a process variable of that name could fake one. That variable
  // is therefore fetched too.
  const checked = lacking.flatMap(({ name, exceptCredential }) =>
    exceptCredential ? [name, CAMUNDA_VARIABLE] : variableOf(name),
  );
  const variables = [...new Set([...entry.variables, ...checked])];
  let loaded: Promise<Connector> | undefined;
  let hasReportedCopy = false;
  const slots = new JobSlots(options.concurrency ?? DEFAULT_CONCURRENT_JOBS, services.stopped, (extra) =>
    worker.setExtraCapacity(extra),
  );
  const worker: JobWorker = client.openWorker({
    type: entry.type,
    name: CONNECTOR_WORKER,
    // A dummy name is used if no variable is needed, because an empty list would fetch every variable.
    fetchVariables: variables.length > 0 ? variables : ['-'],
    maxJobsActive: slots.maxJobsActive,
    pollThreshold: slots.pollThreshold / slots.maxJobsActive,
    timeoutMs: options.leaseMs ?? DEFAULT_LEASE_MS,
    // The lease is renewed without limit, because the connector's own timeout ends each job.
    renewLeaseForMs: Number.POSITIVE_INFINITY,
    ...(tenantIds === undefined ? { tenantFilter: 'ASSIGNED' } : { tenantIds }),
    onError: (error, job) => {
      // This error is logged only at debug level, because the client reports an unreachable gateway once for all workers.
      const isGatewayDown =
        job === undefined && error instanceof GatewayError && error.code === 'UNAVAILABLE';
      if (isGatewayDown) services.definitions.forgetAll();
      const message = messageOf(error);
      // A server that is a restored copy rejects every poll for as long as it runs, so that error is logged as a warning only
      // once.
      const isCopy =
        error instanceof GatewayError && errorReasonOf(error.description)?.kind === 'RESTORED_COPY';
      log[isGatewayDown || (isCopy && hasReportedCopy) ? 'debug' : 'warn'](
        `Connector ${entry.type}: ${message}`,
      );
      hasReportedCopy ||= isCopy;
    },
    handler: async (job, context) => {
      const turn = await slots.turnOf(job);
      if (turn.kind === 'yield') {
        // The job is failed only while this worker has its lease, because otherwise it may be running elsewhere.
        if (!context.signal.aborted)
          await context.fail({
            retries: job.retries,
            retryBackOffMs: turn.backoffMs,
            errorMessage: NO_FREE_SLOT,
          });
        return;
      }
      try {
        const report = await reportOf(
          job,
          context,
          await (loaded ??= entry.load(options)),
          { isBuiltIn, lacking },
          services,
        );
        if (context.signal.aborted) return;
        if (report.kind === 'failed')
          log.warn(
            `Job ${job.key} of '${job.elementId}' in '${job.bpmnProcessId}' failed, with ${report.retries} retries left: ${loggedError(services, report.errorMessage)}`,
          );
        await deliver(report, job, context, client);
      } finally {
        turn.release();
      }
    },
  });
  return worker;
}

async function reportOf(
  activated: ActivatedJob,
  context: JobContext,
  connector: Connector,
  origin: Pick<ConnectorJob, 'isBuiltIn' | 'lacking'>,
  services: ConnectorServices,
): Promise<JobReport> {
  const { variables: _variables, customHeaders: _headers, ...job } = activated;
  let element: DeployedElement | undefined;
  try {
    element = (await services.definitions.model(job.processDefinitionKey)).element(job.elementId);
    if (element === undefined) throw new Error(`It has no element '${job.elementId}'.`);
  } catch (error) {
    const isTransient = error instanceof GatewayError && TRANSIENT.has(error.code);
    return {
      kind: 'failed',
      errorMessage: `The connector called nothing, because it cannot read the model of the job from the REST API. ${messageOf(error)}`,
      retries: isTransient ? job.retries : job.retries - 1,
      retryBackoffMs: UNREADABLE_MODEL_BACKOFF_MS,
      variables: {},
    };
  }
  const { variables, customHeaders: headers, signal } = context;
  return runJob(connector, { job, variables, headers, element, ...origin, signal }, services);
}
