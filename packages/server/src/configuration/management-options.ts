/** Decides which management endpoints are enabled: the read-only ones, and those that settings switch on (spec 01 §8.7). */
import {
  ConfigurationError,
  leavesOf,
  relaxed,
  requiresCredentials,
  SETTINGS,
  type Configuration,
} from '@grevy/configuration';
import { CLUSTER_CHANGES_IDS, LOCAL_CONSENT_ID } from '@grevy/management';
import { MIN_MANAGEMENT_TOKEN_LENGTH } from '../limits.js';

/**
 * The endpoints that are enabled unless their own setting disables them. A purge additionally needs a separate setting, which is
 * named in its rejection message.
 */
const ALWAYS: ReadonlySet<string> = new Set(['health', 'prometheus', 'loggers', 'cluster', 'rules']);

/** Some operations have an ID of their own only because their default differs. They use the settings of these endpoints. */
const SETTINGS_ID: Readonly<Record<string, string>> = {
  [CLUSTER_CHANGES_IDS.local]: 'cluster',
  [CLUSTER_CHANGES_IDS.remote]: 'cluster',
  [LOCAL_CONSENT_ID]: 'exporting',
};

/** Returns a function that says whether the endpoint with a given ID is enabled. */
export function isEndpointEnabled(configuration: Configuration): (id: string) => boolean {
  const all = configuration.value(SETTINGS['management.endpoints.enabledByDefault']);
  const isClockControlled = configuration.value(SETTINGS['zeebe.clock.controlled']);
  const single = new Map(
    leavesOf(configuration.tree(SETTINGS['management.endpoint'])).map(([name, value]) => [
      relaxed(name),
      value,
    ]),
  );
  const included = configuration.value(SETTINGS['management.endpoints.web.exposure.include']).map(relaxed);
  const excluded = configuration.value(SETTINGS['management.endpoints.web.exposure.exclude']).map(relaxed);
  const names = (ids: readonly string[], id: string): boolean =>
    ids.includes('*') || ids.includes(relaxed(id));
  return (asked) => {
    const id = SETTINGS_ID[asked] ?? asked;
    const isExposed = (included.length === 0 || names(included, id)) && !names(excluded, id);
    // `health` is always exposed, because probes need it and it reveals nothing about processes.
    if (!isExposed && id !== 'health') return false;
    const given = single.get(`${id}.enabled`);
    if (given !== undefined) return given.toString().toLowerCase() === 'true';
    // If the API needs no credentials, callers on this machine may change the cluster and give up an exporter's records, because
    // they could delete everything through the API anyway.
    const isLocal = asked === CLUSTER_CHANGES_IDS.local || asked === LOCAL_CONSENT_ID;
    if (isLocal && !requiresCredentials(configuration)) return true;
    // Enabling the controlled clock also enables its management endpoint, so that users need not enable both.
    return all || ALWAYS.has(asked) || (id === 'clock' && isClockControlled);
  };
}

/** Returns the base path with one leading slash and no trailing slash, or undefined if there is none. */
export function managementBasePath(configuration: Configuration): string | undefined {
  const names = (configuration.value(SETTINGS['management.server.basePath']) ?? '')
    .split('/')
    .filter(Boolean);
  return names.length === 0 ? undefined : `/${names.join('/')}`;
}

/** Returns the trimmed management token. A token from a file often ends with a line break, which no header can carry. */
export function managementToken(configuration: Configuration): string | undefined {
  const token = configuration.value(SETTINGS['grevy.management.token'])?.trim();
  if (token !== undefined) checkManagementToken(token);
  return token;
}

/**
 * Checks the length and the characters of the management token.
 * @throws ConfigurationError whose message does not repeat the token
 */
export function checkManagementToken(token: string): void {
  if (token.length >= MIN_MANAGEMENT_TOKEN_LENGTH && /^[!-~]+$/.test(token)) return;
  throw new ConfigurationError([
    `grevy.management.token must have at least ${MIN_MANAGEMENT_TOKEN_LENGTH} printable ASCII characters, and no spaces.`,
  ]);
}
