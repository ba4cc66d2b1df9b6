/** Finds the REST API of the server that a deployment goes to, and warns of what the deployment breaks there. */
import type { ClientSettings } from '@grevy/client';
import type { LocalFile } from '@grevy/gateway/model-check/read-models';
import type { RunningServer } from '@grevy/gateway/model-check/release/running-server';
import { messageOf } from '@grevy/protocol/message-of';
import { RELEASE_WARNINGS_TIMEOUT_MS } from '../limits.js';
import { restTransport } from '../rest/rest-address.js';
import { RestClient, RestFailure } from '../rest/rest-client.js';
import type { FlagValues } from '../terminal/flag-options.js';
import { formatText } from '../terminal/format-text.js';
import { runningServerAt } from './rest-server.js';
import { mayHaveTimers } from './timer-files.js';

/**
 * Returns whether the REST address is known. If the gateway is not on its default port, the default REST port may belong to
 * another server.
 */
export function knowsRestAddress(flags: FlagValues, { address }: ClientSettings): boolean {
  const { ZEEBE_REST_ADDRESS, CAMUNDA_REST_ADDRESS } = process.env;
  return (
    [flags.optionalText('restAddress'), ZEEBE_REST_ADDRESS, CAMUNDA_REST_ADDRESS].some(Boolean) ||
    address.endsWith(':26500')
  );
}

/**
 * Returns warnings about what a deployment would break in running instances. It never throws, because deploying must also work
 * without the REST API, and without the permission to read instances.
 */
export async function releaseWarnings(
  files: readonly LocalFile[],
  flags: FlagValues,
  settings: ClientSettings,
): Promise<readonly string[]> {
  const timeout = AbortSignal.timeout(RELEASE_WARNINGS_TIMEOUT_MS);
  const connect = (): RunningServer => {
    if (!knowsRestAddress(flags, settings)) throw new Error('Name the REST API with --rest-address.');
    const transport = restTransport(flags, {
      ...settings,
      requestTimeoutMs: RELEASE_WARNINGS_TIMEOUT_MS / 2,
    });
    return runningServerAt(new RestClient(transport), settings.tenantId, timeout);
  };
  return [...(await startTimerWarnings(files, connect)), ...(await instanceWarnings(files, connect))];
}

async function startTimerWarnings(
  files: readonly LocalFile[],
  connect: () => RunningServer,
): Promise<readonly string[]> {
  if (!files.some(mayHaveTimers)) return [];
  const { formatReleaseFindings, startTimerFindings } = await import('./release-report.js');
  return startTimerFindings(files, { scheduleOf: async (id) => connect().scheduleOf(id) }).then(
    (findings) => formatReleaseFindings(findings, 'warning'),
    (error: unknown) => [formatText(`note: The start timers were not checked. ${messageOf(error)}`)],
  );
}

async function instanceWarnings(
  files: readonly LocalFile[],
  connect: () => RunningServer,
): Promise<readonly string[]> {
  let hasApi = false;
  try {
    const server = connect();
    const versions = await server.versions();
    hasApi = true;
    if (versions.length === 0) return [];
    // The analysis is imported only when needed, because loading it takes longer than a deployment.
    const { formatReleaseFindings, instanceFindings } = await import('./release-report.js');
    return formatReleaseFindings(await instanceFindings(files, versions, server), 'warning');
  } catch (error) {
    hasApi ||= error instanceof RestFailure && error.status !== 404;
    return hasApi ? [formatText(`note: The running instances were not checked. ${messageOf(error)}`)] : [];
  }
}
