/** The steps of every outbound connector: from a job and its element to the report for the engine (spec 34 §2.2). */
import { setMaxListeners } from 'node:events';
import type { ActivatedJob, JsonObject, JsonValue } from '@grevy/client';
import type { LackingInput } from '@grevy/api/lacking-connector-inputs';
import { errorMessageOf } from '@grevy/protocol/error-text';
import { messageOf } from '@grevy/protocol/message-of';
import type { Connector, ConnectorContext } from '../connector.js';
import { ForeignOriginError } from '../credentials/credential-origin.js';
import type { CredentialSource } from '../credentials/credential-source.js';
import { credentialOfJob, type JobCredential } from '../credentials/job-credential.js';
import { ConnectorError, ConnectorInputError } from '../errors.js';
import type { DeployedElement } from '../gateway/deployed-model.js';
import type { Documents, DocumentScope } from '../gateway/documents.js';
import { DEFAULT_JOB_TIMEOUT_MS } from '../limits.js';
import { type Log, rewritingLog } from '../log.js';
import type { GuardedNetwork } from '../network/guarded-network.js';
import { rejectLeftPlaceholders } from '../secrets/left-placeholders.js';
import { replaceSecrets } from '../secrets/replace-secrets.js';
import { maskingWarning } from '../secrets/secret-mask.js';
import type { SecretStore } from '../secrets/secret-store.js';
import { injectedSecretsOf } from '../secrets/server-secrets.js';
import { UsedSecrets } from '../secrets/used-secrets.js';
import { callDocumentFunctions, namesDocumentFunction } from './document-functions.js';
import { compileExpression, durationMs, type ExpressionRuntime } from './expressions.js';
import { type JobReport, JobReporter } from './job-report.js';
import { rejectLackingInputs, variableOf } from './lacking-inputs.js';
import { settingOf } from './output.js';

export interface JobServices {
  readonly networks: { of(tenantId: string): Pick<GuardedNetwork, 'scoped'> };
  readonly secrets: SecretStore;
  readonly log: Log;
  /** The source of stored credentials. Only built-in connectors get one. */
  readonly credentials?: CredentialSource;
  /** The clock and the random numbers for expressions. By default, they are this machine's. */
  readonly expressionRuntime?: ExpressionRuntime;
  documents(scope: DocumentScope): Documents;
}

export interface ConnectorJob {
  readonly job: Omit<ActivatedJob, 'variables' | 'customHeaders'>;
  readonly variables: JsonObject;
  readonly headers: Readonly<Record<string, string>>;
  readonly element: DeployedElement;
  readonly isBuiltIn: boolean;
  /** The inputs that a built-in connector does not implement. */
  readonly lacking?: readonly LackingInput[];
  /** Aborted when the job's report is not needed any more. */
  readonly signal: AbortSignal;
}

/** Runs a job and returns its report. It never throws, because every failure becomes a report. */
export async function runJob(
  connector: Connector,
  given: ConnectorJob,
  services: JobServices,
): Promise<JobReport> {
  const { job, headers, element } = given;
  const log: Log = rewritingLog(
    services.log,
    (line) => `Job ${job.key} of '${element.id}': ${mask.text(line)}`,
  );
  const secrets = new UsedSecrets(services.secrets, job.tenantId, maskingWarning(log, 'the result'));
  secrets.credentials.declare(connector.credentials);
  const { mask } = secrets;
  const { credentials, expressionRuntime } = services;
  let reporter: JobReporter;
  let credential: JobCredential | undefined;
  try {
    for (const [name, value] of injectedSecretsOf(headers, given.variables)) secrets.note(name, value);
    rejectLackingInputs(given.lacking ?? [], element, given.variables);
    reporter = new JobReporter(headers, job.retries, checkHeaders(headers), secrets, expressionRuntime);
    if (given.isBuiltIn && credentials !== undefined)
      credential = await credentialOfJob(given, credentials, secrets);
  } catch (error) {
    return new JobReporter(headers, job.retries, 0, secrets).ofInvalidModel(error);
  }
  let outcome: unknown;
  try {
    outcome = await withinTimeout(
      connector.timeoutMs ?? DEFAULT_JOB_TIMEOUT_MS,
      given.signal,
      async (signal) => {
        const network = services.networks.of(job.tenantId).scoped({ signal, secrets });
        const owner = { processDefinitionId: job.bpmnProcessId, processInstanceKey: job.processInstanceKey };
        const documents = services.documents({ network, mask: secrets.resultMask, owner });
        const context: ConnectorContext = { job, headers, element, signal, network, documents, mask, log };
        const sources = { secrets, documents, credential, expressionRuntime };
        return connector.execute(await readInputs(connector, given, sources), context);
      },
    );
  } catch (error) {
    if (error instanceof ForeignOriginError) return reporter.ofInvalidModel(error);
    return reporter.ofFailure(error, !given.isBuiltIn);
  }
  return reporter.ofSuccess(outcome, given.isBuiltIn);
}

/**
 * Validates the task headers before the connector makes any call.
 * @returns the retry backoff in ms
 */
function checkHeaders(headers: ConnectorJob['headers']): number {
  for (const name of ['resultExpression', 'errorExpression']) {
    const expression = settingOf(headers, name);
    if (expression !== undefined) compileExpression(name, expression);
  }
  return headers.retryBackoff === undefined ? 0 : durationMs('retryBackoff', headers.retryBackoff);
}

interface InputSources {
  readonly secrets: UsedSecrets;
  readonly documents: Documents;
  readonly credential: JobCredential | undefined;
  readonly expressionRuntime: ExpressionRuntime | undefined;
}

/**
 * Reads a connector's inputs from the mapped variables. A process variable that happens to be named `body` or `headers` is not an
 * input (spec 34 §8).
 */
async function readInputs(
  connector: Connector,
  given: ConnectorJob,
  { secrets, documents, credential, expressionRuntime }: InputSources,
): Promise<Readonly<Record<string, unknown>>> {
  const { element } = given;
  const { variables } = credential ?? given;
  // Document functions are executed only if an input mapping in the model mentions one. Otherwise a variable value that merely
  // looks like such a function call is treated as plain data.
  const hasFunctions = element.inputs.some(({ source }) => namesDocumentFunction(source));
  const targets = element.inputs.map(({ target }) => target);
  const inputs: Record<string, unknown> = {};
  for (const [name, read] of Object.entries(connector.inputs)) {
    const isMapped = targets.some((target) => variableOf(target) === name);
    let value: JsonValue = null;
    if (isMapped || connector.unmappedInputs?.includes(name) === true) value = variables[name] ?? null;
    if (isMapped) value = replaceSecrets(element, name, value, secrets, connector.inputsWithoutSecrets);
    if (credential !== undefined) value = credential.applyTo(name, value);
    rejectLeftPlaceholders(name, value, targets, secrets);
    secrets.credentials.inInput(name, value);
    if (isMapped && hasFunctions)
      value = await callDocumentFunctions(value, name, documents, expressionRuntime);
    try {
      inputs[name] = read(value, name);
    } catch (error) {
      if (error instanceof ConnectorError) throw error;
      throw new ConnectorInputError(`The input '${name}' is not valid: ${errorMessageOf(error)}`);
    }
  }
  credential?.confine(inputs);
  return inputs;
}

/** Rejects at the timeout, even if the work ignores its signal. */
async function withinTimeout<T>(
  timeoutMs: number,
  outer: AbortSignal,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  outer.throwIfAborted();
  const controller = new AbortController();
  setMaxListeners(0, controller.signal);
  let abort: (reason: Error) => void = () => undefined;
  const aborted = new Promise<never>((_resolve, reject) => {
    abort = (reason) => {
      reject(reason);
      controller.abort(reason);
    };
  });
  const onAborted = (): void => abort(new ConnectorError(messageOf(outer.reason)));
  outer.addEventListener('abort', onAborted);
  const timer = setTimeout(
    () => abort(new ConnectorError(`The connector did not finish within ${timeoutMs} ms.`, { code: '408' })),
    timeoutMs,
  );
  try {
    return await Promise.race([work(controller.signal), aborted]);
  } finally {
    clearTimeout(timer);
    outer.removeEventListener('abort', onAborted);
  }
}
