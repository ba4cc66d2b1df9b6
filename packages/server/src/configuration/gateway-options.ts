/** Derives the gateway's options. Most settings pass unchanged from the table of settings, and the others are computed here. */
import { availableParallelism } from 'node:os';
import { statSync } from 'node:fs';
import {
  authenticationModeOf,
  checksTenants,
  ConfigurationError,
  sectionsOf,
  SETTINGS,
  type Configuration,
} from '@grevy/configuration';
import {
  DEFAULT_SETTINGS,
  NO_AUTHENTICATION,
  warningsOfOidc,
  type AuthenticationSettings,
  type GatewaySettings,
  type TlsKeys,
  type TlsSettings,
} from '@grevy/gateway';
import { REPORTED_VERSIONS } from '../compatible-version.js';
import { gatewayProcesses } from './gateway-processes.js';
import { identityDataSettings } from './identity-options.js';
import { maskedVariablesOf } from './mask-options.js';
import { roleSettings } from './role-settings.js';
import { tlsKeys } from './tls-keys.js';

export interface ConfiguredGateway {
  readonly settings?: Partial<GatewaySettings>;
  /** The TLS keys. If they are set, the gateway accepts only encrypted connections. */
  readonly tls?: TlsKeys;
  /** The files from which `tls` was read. They are watched, so that renewed certificates need no restart. */
  readonly tlsFiles?: TlsSettings;
  /** The number of gateway processes that share the port. With the default of 1, the gateway runs in the server's own process. */
  readonly processes?: number;
}

/**
 * Reads the gateway's options from the configuration.
 * @throws ConfigurationError if the TLS files are missing or invalid
 */
export function gatewayOptions(configuration: Configuration): ConfiguredGateway {
  const { gateway, tls: tlsFiles } = sectionsOf(configuration);
  const tls = tlsKeys(tlsFiles);
  const maskedVariables = maskedVariablesOf(configuration);
  checkSecretDirectory(gateway.secrets.directory);
  return {
    processes: gatewayProcesses(configuration, availableParallelism()),
    settings: {
      ...DEFAULT_SETTINGS,
      ...gateway,
      expressionTimeoutMs: configuration.value(SETTINGS['camunda.expression.timeout']),
      zone: configuration.value(SETTINGS['grevy.engine.timeZone']),
      gatewayVersion: REPORTED_VERSIONS[configuration.value(SETTINGS['grevy.compatibility'])],
      drainsOverGrpc: configuration.value(SETTINGS['grevy.compatibility']) !== '8.3',
      clusterId:
        configuration.value(SETTINGS['zeebe.broker.cluster.clusterId']) ?? clusterName(configuration),
      maxMessageSizeBytes: configuration.value(SETTINGS['zeebe.broker.network.maxMessageSize']),
      ...(maskedVariables.length > 0 && { hiddenNames: maskedVariables }),
      multiTenancyEnabled: checksTenants(configuration),
      authentication: authentication(configuration),
      identityData: identityDataSettings(configuration, authentication(configuration)),
    },
    ...(tls === undefined ? {} : { tls, tlsFiles }),
  };
}

/**
 * Returns warnings about security settings that are configured but have no effect. They are not errors, because published example
 * configurations contain such combinations.
 */
export function authenticationNotices(configuration: Configuration): readonly string[] {
  const settings = authentication(configuration);
  if (settings.mode === 'none' || settings.mode === 'identity') return [];
  if (settings.unprotectedApi === true) {
    const isAskedFor = configuration.given(SETTINGS['camunda.security.authorizations.enabled']) !== undefined;
    return isAskedFor && settings.authorizationsEnabled === true
      ? ['camunda.security.authorizations.enabled has no effect, because the API is unprotected.']
      : [];
  }
  if (settings.mode !== 'oidc') return [];
  const { initialData } = identityDataSettings(configuration, settings);
  return [...warningsOfOidc(settings.oidc, initialData?.mappingRules ?? [])];
}

/**
 * Checks the directory of secrets at the start, because a mistyped path would otherwise show only as an incident for every job
 * with a secret.
 */
function checkSecretDirectory(directory: string | undefined): void {
  if (directory === undefined || statSync(directory, { throwIfNoEntry: false })?.isDirectory() === true)
    return;
  throw new ConfigurationError([
    `camunda.secrets.stores.file.default.path: '${directory}' is not a directory.`,
  ]);
}

function clusterName(configuration: Configuration): string {
  return configuration.value(SETTINGS['zeebe.standalone.gateway'])
    ? configuration.value(SETTINGS['zeebe.broker.gateway.cluster.clusterName'])
    : configuration.value(SETTINGS['zeebe.broker.cluster.clusterName']);
}

function authentication(configuration: Configuration): AuthenticationSettings {
  const mode = authenticationModeOf(configuration);
  if (mode === 'none') return NO_AUTHENTICATION;
  const protection = {
    unprotectedApi: configuration.value(SETTINGS['camunda.security.authentication.unprotectedApi']),
    authorizationsEnabled: configuration.value(SETTINGS['camunda.security.authorizations.enabled']),
  };
  if (mode === 'basic') return { mode, ...protection };
  if (mode === 'oidc') return { mode, oidc: sectionsOf(configuration).oidc, ...protection };
  const { issuerBackendUrl, tenants, ...identity } = sectionsOf(configuration).identity;
  if (issuerBackendUrl === undefined) {
    throw new ConfigurationError([
      'zeebe.broker.gateway.security.authentication.identity.issuerBackendUrl: the mode identity needs the address of ' +
        'the issuer of tokens.',
    ]);
  }
  const ofClients = tenantsOfClients(configuration);
  return {
    mode,
    identity: { ...identity, issuerBackendUrl, tenants: { ...tenants, ofClients } },
    roles: roleSettings(configuration),
  };
}

/** Returns the configured tenants of each client ID. A value that is a single string is split at commas. */
function tenantsOfClients(configuration: Configuration): Readonly<Record<string, readonly string[]>> {
  const leaves = configuration.givenLeaves(
    SETTINGS['zeebe.broker.gateway.security.authentication.identity.tenants.ofClients'],
  );
  return Object.fromEntries(
    leaves.map(({ name, raw }) => [
      name,
      typeof raw === 'string' ? raw.split(',').map((tenant) => tenant.trim()) : raw,
    ]),
  );
}
