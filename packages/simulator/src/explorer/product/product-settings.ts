/** Builds the settings of an installation from environment variables, with the server's own configuration loader. */
import { loadConfiguration, type LoadedConfiguration } from '@grevy/server/configuration';
import { SMALL_BATCH_COMMANDS } from '../limits.js';
import { ADMINISTRATOR, type Installation } from '../product.js';

export type ProductSettings = LoadedConfiguration['server'];

const loaded = new Map<string, ProductSettings>();

export function productSettings(installation: Installation): ProductSettings {
  const environment = { ...environmentOf(installation), ...installation.environment };
  const name = JSON.stringify(environment);
  const settings = loaded.get(name) ?? loadConfiguration({ environment }).server;
  loaded.set(name, settings);
  return settings;
}

function environmentOf({
  hasAuthorizations,
  hasTenants,
  maxMessageBytes,
  maxLoopSteps,
}: Installation): Record<string, string> {
  return {
    GREVY_DATA_EPHEMERAL: 'true',
    GREVY_MONITOR_ENABLED: 'false',
    GREVY_SECRETS_ALLOWUNPROTECTEDAPI: 'true',
    // These intervals are short, because the explorer waits for the checks before it considers the product idle.
    ZEEBE_BROKER_EXPERIMENTAL_ENGINE_MESSAGES_TTLCHECKERINTERVAL: '100ms',
    ZEEBE_BROKER_EXPERIMENTAL_ENGINE_JOBS_TIMEOUTCHECKERPOLLINGINTERVAL: '100ms',
    ...(maxMessageBytes !== undefined && { ZEEBE_BROKER_NETWORK_MAXMESSAGESIZE: `${maxMessageBytes}B` }),
    ...(maxLoopSteps !== undefined && {
      GREVY_ENGINE_MAXLOOPSTEPS: String(maxLoopSteps),
      ZEEBE_BROKER_PROCESSING_MAXCOMMANDSINBATCH: String(SMALL_BATCH_COMMANDS),
    }),
    // Tenants are only checked for callers who sign in.
    ...((hasAuthorizations || hasTenants) && {
      CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
      CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'false',
      CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: String(hasAuthorizations),
      CAMUNDA_SECURITY_MULTITENANCY_CHECKSENABLED: String(hasTenants),
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_USERNAME: ADMINISTRATOR,
      CAMUNDA_SECURITY_INITIALIZATION_USERS_0_PASSWORD: ADMINISTRATOR,
      CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_USERS_0: ADMINISTRATOR,
      // The minimum length is lowered, because every password equals its short username.
      GREVY_SECURITY_MINPASSWORDLENGTH: '1',
    }),
  };
}
