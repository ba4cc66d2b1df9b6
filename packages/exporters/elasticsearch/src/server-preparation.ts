/** The context and helpers for the setup requests that precede the first record. */
import type { ExporterLogger } from '@grevy/exporter-api';
import { messageOf } from '@grevy/protocol/message-of';
import type { IndexNames } from './index-names.js';
import type { SearchClient } from './search-client.js';
import type { SearchConfiguration } from './search-configuration.js';

export interface ServerPreparation {
  readonly client: SearchClient;
  readonly configuration: SearchConfiguration;
  readonly names: IndexNames;
  readonly logger: ExporterLogger;
  readonly signal: AbortSignal;
}

/**
 * Sends a PUT request, and warns if the server does not acknowledge it in time.
 * @param task the text that completes the error message "Failed to …"
 */
export async function putAcknowledged(
  { client, logger, signal }: ServerPreparation,
  task: string,
  path: string,
  body: object,
): Promise<void> {
  const response = await client
    .send({ method: 'PUT', path, body: JSON.stringify(body) }, signal)
    .catch(failedTo(task));
  const { acknowledged } = response as { readonly acknowledged?: boolean };
  if (acknowledged !== true) logger.warn(`The server has not acknowledged in time: ${task} ${path}`);
}

export function failedTo(task: string): (cause: unknown) => never {
  return (cause) => {
    throw new Error(`Failed to ${task}: ${messageOf(cause)}`, {
      cause,
    });
  };
}
