/** Where the API `/v2` is served, and to whom. */
import {
  ConfigurationError,
  requiresCredentials,
  sectionsOf,
  SETTINGS,
  type Configuration,
} from '@grevy/configuration';
import { VERSION_8_9, VERSION_8_10 } from '@grevy/gateway';
import type { RestServerSettings } from '@grevy/rest';
import { monitorDirectory } from '../monitor-directory.js';
import { restHost } from './listen-hosts.js';
import { publicAddressOptions } from './public-address-options.js';
import { restTls } from './rest-tls.js';
import { roleSettings } from './role-settings.js';
import { browserSignIn, sessionSecret } from './sign-in-options.js';
import { maskedVariablesOf } from './mask-options.js';

/**
 * Returns the settings of the REST API, or undefined if it is not served.
 * @throws ConfigurationError if the TLS files are missing or invalid, or an origin is invalid
 */
export function restOptions(
  configuration: Configuration,
  isContainer = false,
): RestServerSettings | undefined {
  if (!configuration.value(SETTINGS['grevy.rest.enabled'])) return undefined;
  const groupsClaim = configuration.value(SETTINGS['grevy.tasklist.groupsClaim']);
  return {
    ...sectionsOf(configuration).rest,
    ...publicAddressOptions(configuration),
    maskedVariables: maskedVariablesOf(configuration),
    host: restHost(configuration, { isContainer, hasSignIn: requiresCredentials(configuration) }),
    mayUseOtherPort: configuration.given(SETTINGS['grevy.rest.port']) === undefined,
    hasSignIn: requiresCredentials(configuration),
    tls: restTls(configuration),
    pagesDirectory: hasMonitor(configuration) ? monitorDirectory() : undefined,
    browserSignIn: hasMonitor(configuration) ? browserSignIn(configuration) : undefined,
    sessionSecret: sessionSecret(configuration),
    apiVersion: apiVersion(configuration),
    listsStartEventsOnce: configuration.value(SETTINGS['grevy.compatibility']) === '8.10',
    formOrigins: formOrigins(configuration),
    ...(groupsClaim !== undefined && { groupsClaim }),
    roles: roleSettings(configuration),
  };
}

/**
 * Returns the Camunda version that the REST API reports. It is 8.10, unless `grevy.compatibility` is explicitly set to an older
 * version. A derived setting does not count, because the REST API is the same for all settings (ADR 11).
 */
function apiVersion(configuration: Configuration): string {
  const compatibility = SETTINGS['grevy.compatibility'];
  const origin = configuration.given(compatibility)?.origin.kind ?? 'derived';
  return origin !== 'derived' && configuration.value(compatibility) !== '8.10' ? VERSION_8_9 : VERSION_8_10;
}

/**
 * Validates the origins for forms. They become part of the content security policy, where any other text could change its
 * meaning.
 */
function formOrigins(configuration: Configuration): readonly string[] {
  const origins = configuration.value(SETTINGS['grevy.tasklist.formOrigins']);
  const wrong = origins.find((origin) => !/^https?:\/\/(\*\.)?[a-z\d.-]+(:\d+)?\/?$/i.test(origin));
  if (wrong === undefined) return origins;
  throw new ConfigurationError([
    `grevy.tasklist.formOrigins: expected an origin such as https://intranet.example.com, but found '${wrong}'.`,
  ]);
}

/** Whether the monitor is served. It needs the read model, whose data it shows. */
function hasMonitor(configuration: Configuration): boolean {
  return (
    configuration.value(SETTINGS['grevy.monitor.enabled']) &&
    configuration.value(SETTINGS['grevy.readModel.enabled'])
  );
}
