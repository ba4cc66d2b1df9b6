/** `grevy create ID`: starts a process instance, and waits for its result if asked to. */
import { valuesOf } from '@grevy/api/search';
import type { GrevyClient } from '@grevy/client';
import { IDEMPOTENCY_KEY_RULE, isIdempotencyKey, isRepetition } from '@grevy/protocol/idempotency-header';
import type { RestClient } from '../../rest/rest-client.js';
import { unfinishedInstance } from '../../rest/unfinished-instance.js';
import { restClientOf } from '../../rest/with-rest.js';
import { CommandFailure, isGatewayError, UsageFailure } from '../../terminal/failure.js';
import type { FlagValues } from '../../terminal/flag-options.js';
import { GREVY_CLIENT, gatewayOptions, withClient } from '../../terminal/gateway-options.js';
import { jsonObjectArgument, rejectPlaceholder } from '../../terminal/json-argument.js';
import { isInteger, keyArgument } from '../../terminal/key-argument.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';

export interface CreateOptions extends OutputOptions {
  /** The variables as JSON text, as `@FILE`, or as `-` for standard input. */
  readonly variables?: string;
  readonly version?: string;
  readonly businessId?: string;
  readonly idempotencyKey?: string;
  /** The tags of the instance, separated by commas. */
  readonly tags?: string;
  readonly withResult?: boolean;
  /** Names of the variables of the result, separated by commas. */
  readonly fetchVariables?: string;
}

/**
 * Creates a process instance, and prints its key or its result.
 * @param process the ID of the process, or the key of one of its versions
 */
export async function create(process: string, flags: FlagValues, options: CreateOptions): Promise<void> {
  const variables = await jsonObjectArgument(options.variables ?? '{}', '--variables');
  const version = versionOf(options.version);
  if (isInteger(process) && options.version !== undefined) {
    throw new UsageFailure('--version requires a process id; a key already identifies one version');
  }
  if (options.fetchVariables !== undefined && options.withResult !== true) {
    throw new UsageFailure(
      '--fetch-variables needs --with-result, because variables are only returned with the result',
    );
  }
  const { businessId, idempotencyKey } = options;
  if (businessId === '') throw new UsageFailure('--business-id needs a value');
  if (idempotencyKey !== undefined && !isIdempotencyKey(idempotencyKey))
    throw new UsageFailure(`--idempotency-key needs ${IDEMPOTENCY_KEY_RULE}`);
  const request = {
    ...(isInteger(process)
      ? { processDefinitionKey: keyArgument(process) }
      : { bpmnProcessId: process, version }),
    variables,
    tags: valuesOf(options.tags ?? ''),
    idempotencyKey,
    ...(businessId === undefined ? {} : { businessId }),
  };
  await withClient(gatewayOptions(flags), GREVY_CLIENT, async (client) => {
    await rejectPlaceholder(variables, client);
    return options.withResult === true
      ? createWithResult(client, request, options, () => restClientOf(flags, client))
      : createOnly(client, request, options);
  });
}

type CreateRequest = Parameters<GrevyClient['createProcessInstance']>[0];

async function createOnly(
  client: GrevyClient,
  request: CreateRequest,
  options: CreateOptions,
): Promise<void> {
  const instance = await client.createProcessInstance(request);
  const { processInstanceKey, bpmnProcessId, version } = instance;
  printResult(options, `${processInstanceKey} (${bpmnProcessId}, version ${version})`, instance);
  if (!isRepetition(instance)) return;
  process.stderr.write(
    'The idempotency key has started this instance earlier, so no new one was started. ' +
      `See its state with: grevy instance ${processInstanceKey}\n`,
  );
}

async function createWithResult(
  client: GrevyClient,
  request: CreateRequest,
  options: CreateOptions,
  connectRest: () => RestClient,
): Promise<void> {
  const startedMs = Date.now();
  const progress = new ProgressLine(options.json !== true);
  const result = await progress
    .during(
      'Waiting for the result',
      client.createProcessInstanceWithResult({
        ...request,
        fetchVariables: valuesOf(options.fetchVariables ?? ''),
      }),
    )
    .catch((error: unknown) => explained(error, request, startedMs, connectRest));
  printResult(options, result.variables, result);
}

/** Signals that the result did not arrive in time, although the instance was created. */
class NoResult extends CommandFailure {
  override readonly name = 'NoResult';
  override readonly code = 'DEADLINE_EXCEEDED';
}

/**
 * Adds an explanation to a timeout of the wait for a result.
 * @throws NoResult for a timeout; the original error if it is not a timeout, or if the server cannot explain it
 */
async function explained(
  error: unknown,
  request: CreateRequest,
  startedMs: number,
  connectRest: () => RestClient,
): Promise<never> {
  if (!isGatewayError(error) || error.code !== 'DEADLINE_EXCEEDED') throw error;
  const { processDefinitionKey: key, bpmnProcessId: id = '' } = request;
  const process = key === undefined ? { id } : { key: String(key) };
  const explanation = await unfinishedInstance(process, startedMs, connectRest()).catch(() => {
    throw error;
  });
  const seconds = Math.round((Date.now() - startedMs) / 1_000);
  throw new NoResult(`No result within ${seconds} s (--request-timeout). ${explanation}`);
}

function versionOf(text: string | undefined): number {
  if (text === undefined) return -1;
  const version = Number(text);
  if (/^(-1|\d{1,9})$/.test(text)) return version;
  throw new UsageFailure(`--version needs a version number, or -1 for the latest, but got "${text}"`);
}
