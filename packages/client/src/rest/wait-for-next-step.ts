/** `client.waitForNextStep`, which repeats short requests until its deadline. */
import { isTransient, longPoll, type PollTimes } from '@grevy/runtime/long-poll';
import type { ClientSettings } from '../client-settings.js';
import type { CallOptions } from '../gateway-channel.js';
import { GatewayError } from '../gateway-error.js';
import { type JsonObject, parsedObject } from '../json-mapper.js';
import type { WaitForNextStepRequest, WaitForNextStepResponse } from './next-step.js';
import { instanceKeyText } from './process-instance-requests.js';
import type { RestCaller } from './rest-calls.js';

export async function waitForNextStep(
  rest: RestCaller,
  { requestTimeoutMs, retry: policy, jsonMapper, runtime }: ClientSettings,
  { processInstanceKey: key, requestTimeout = requestTimeoutMs, ...request }: WaitForNextStepRequest,
  options: CallOptions = {},
): Promise<WaitForNextStepResponse> {
  const processInstanceKey = instanceKeyText(key);
  const retriesUntilDeadline = options.retry === undefined && policy.maxAttempts > 1;
  // Retries end at the wait's deadline, but a short wait still gets the full retry time of any other call.
  const lastRetryMs = runtime.monotonicMs() + Math.max(requestTimeout, policy.maxTotalMs);
  const send = async ({ holdMs, responseTimeoutMs }: PollTimes): Promise<WaitForNextStepResponse> => {
    const bytes = await rest.call(
      'WaitForNextStep',
      () => ({ processInstanceKey, body: JSON.stringify({ ...request, requestTimeout: holdMs() }) }),
      {
        timeoutMs: responseTimeoutMs,
        retry: { maxTotalMs: lastRetryMs - runtime.monotonicMs() },
        ...options,
      },
    );
    const json = new TextDecoder().decode(bytes as Uint8Array);
    // Only the variables are parsed with the application's JSON mapper.
    const variables = parsedObject(json, jsonMapper)['variables'] as JsonObject;
    return { ...(JSON.parse(json) as WaitForNextStepResponse), variables };
  };
  return longPoll(
    {
      timeoutMs: requestTimeout,
      signal: options.signal,
      send,
      isEmpty: ({ status }) => status === 'TIMEOUT',
      shouldRetry: (error) => retriesUntilDeadline && error instanceof GatewayError && isTransient(error),
    },
    runtime,
  );
}
