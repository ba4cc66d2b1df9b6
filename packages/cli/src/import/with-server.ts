/** Connects the steps of an import to the API `/v2` of a server, with the usual address and credentials. */
import { setTimeout as delay } from 'node:timers/promises';
import { GatewayError, type RestTransport } from '@grevy/client';
import {
  type ImportStep,
  type ImportTransport,
  NoResponseError,
  type OnProgress,
  ServerConnection,
  ServerError,
} from '@grevy/import';
import { IMPORT_PROGRESS_MS, IMPORT_REQUEST_TIMEOUT_MS } from '../limits.js';
import { restTransport } from '../rest/rest-address.js';
import { failureOfResponse, failureWithoutResponse } from '../rest/rest-client.js';
import type { FlagValues } from '../terminal/flag-options.js';
import { GREVY_CLIENT, gatewayOptions, withClient } from '../terminal/gateway-options.js';
import type { OutputOptions } from '../terminal/output.js';
import { ProgressLine } from '../terminal/progress-line.js';

const STEPS: Readonly<Record<ImportStep, string>> = {
  checking: 'Checking instances',
  'shared-data': 'Importing identity data, cluster variables and global listeners',
  documents: 'Importing documents',
  resources: 'Importing resources',
  instances: 'Importing instances',
  messages: 'Importing messages',
  verifying: 'Comparing instances',
};

/** Shows the progress of the work on a terminal, and removes it at the end. */
export async function withProgress<T>(
  options: OutputOptions,
  work: (onProgress: OnProgress, line: ProgressLine) => Promise<T>,
): Promise<T> {
  const line = new ProgressLine(options.json !== true);
  let shownMs = -Infinity;
  const onProgress: OnProgress = (step, done, total) => {
    if (done < total && performance.now() - shownMs < IMPORT_PROGRESS_MS) return;
    shownMs = performance.now();
    line.show(`${STEPS[step]}: ${done.toLocaleString('en')} of ${total.toLocaleString('en')}`);
  };
  try {
    return await work(onProgress, line);
  } finally {
    line.clear();
  }
}

/**
 * Calls `use` with a connection to the server's REST API.
 * @param line the progress line that shows the reason when a request is retried
 */
export function withServer<T>(
  flags: FlagValues,
  line: ProgressLine | undefined,
  use: (server: ServerConnection) => Promise<T>,
): Promise<T> {
  return withClient(
    gatewayOptions(flags),
    GREVY_CLIENT,
    async ({ settings }) => {
      const rest = restTransport(flags, settings, true);
      const timeoutMs = Math.max(settings.requestTimeoutMs, IMPORT_REQUEST_TIMEOUT_MS);
      try {
        return await use(
          new ServerConnection(importTransport(rest, timeoutMs), (reason) =>
            line?.show(`Retrying: ${reason}`),
          ),
        );
      } catch (error) {
        if (error instanceof ServerError)
          throw failureOfResponse(rest.root, error.status, { title: error.title, detail: error.message });
        const cause = error instanceof NoResponseError ? error.cause : error;
        throw cause instanceof GatewayError ? failureWithoutResponse(rest.root, cause) : error;
      } finally {
        rest.close();
      }
    },
    'REST',
  );
}

export function importTransport(rest: RestTransport, timeoutMs: number): ImportTransport {
  return {
    send: (request) =>
      rest.send({ ...request, timeoutMs }).catch((error: unknown) => {
        const isTransient =
          error instanceof GatewayError && ['UNAVAILABLE', 'DEADLINE_EXCEEDED'].includes(error.code);
        throw isTransient ? new NoResponseError(error.description, { cause: error }) : error;
      }),
    pause: (delayMs) => delay(delayMs),
    monotonicMs: () => performance.now(),
  };
}
