/** Finds the REST API of the server that a deployment goes to, and warns of what the deployment breaks there. */
import type { ClientSettings } from '@grevy/client';
import type { LocalFile } from '@grevy/gateway/model-check/read-models';
import { messageOf } from '@grevy/protocol/message-of';
import { RELEASE_WARNINGS_TIMEOUT_MS } from '../limits.js';
import { restTransport } from '../rest/rest-address.js';
import { RestClient, RestFailure } from '../rest/rest-client.js';
import type { FlagValues } from '../terminal/flag-options.js';
import { formatText } from '../terminal/format-text.js';
import { runningServerAt } from './rest-server.js';

/** Beside a gateway on another port than the usual one, the usual port of the REST API may belong to another server. */
export function knowsRestAddress(flags: FlagValues, { address }: ClientSettings): boolean {
  const { ZEEBE_REST_ADDRESS, CAMUNDA_REST_ADDRESS } = process.env;
  return (
    [flags.optionalText('restAddress'), ZEEBE_REST_ADDRESS, CAMUNDA_REST_ADDRESS].some(Boolean) ||
    address.endsWith(':26500')
  );
}

/** Never fails, because a deployment needs neither the REST API nor a permission to read. */
export async function releaseWarnings(
  files: readonly LocalFile[],
  flags: FlagValues,
  settings: ClientSettings,
): Promise<readonly string[]> {
  if (!knowsRestAddress(flags, settings)) return [];
  let hasApi = false;
  try {
    const rest = new RestClient(
      restTransport(flags, { ...settings, requestTimeoutMs: RELEASE_WARNINGS_TIMEOUT_MS / 2 }),
    );
    const server = runningServerAt(rest, settings.tenantId, AbortSignal.timeout(RELEASE_WARNINGS_TIMEOUT_MS));
    const versions = await server.versions();
    hasApi = true;
    if (versions.length === 0) return [];
    // The analysis takes longer to load than a deployment takes.
    const { formatReleaseFindings, releaseFindings } = await import('./release-report.js');
    return formatReleaseFindings(await releaseFindings(files, versions, server), 'warning');
  } catch (error) {
    hasApi ||= error instanceof RestFailure && error.status !== 404;
    return hasApi ? [formatText(`note: The running instances were not checked. ${messageOf(error)}`)] : [];
  }
}
