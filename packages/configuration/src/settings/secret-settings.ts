/** Where the values of `camunda.secrets.NAME` are (spec 36 §7). Every server and standalone gateway that serves workers needs them. */
import { DEFAULT_SECRET_CACHE_TTL_MS } from '@grevy/gateway/default-settings';
import { duration, optionalText, toggle } from '../values/setting-types.js';

export const SECRET_SETTINGS = {
  'camunda.secrets.stores.file.default.path': optionalText({
    field: 'gateway.secrets.directory',
    documentation:
      'Directory with a file for each secret. The secrets of another tenant than the default one are in a subdirectory with its id.',
  }),
  'camunda.secrets.cache.ttl': duration({
    field: 'gateway.secrets.cacheTtlMs',
    default: DEFAULT_SECRET_CACHE_TTL_MS,
    min: 0,
    documentation: 'How long the value of a secret is used before it is read again.',
  }),
  'grevy.secrets.readEnvironment': toggle({
    field: 'gateway.secrets.readsEnvironment',
    default: false,
    documentation:
      'Whether the environment variables `SECRET_NAME`, which the connectors read, are secrets of the server too. They win over files.',
  }),
  'grevy.secrets.allowUnprotectedApi': toggle({
    field: 'gateway.secrets.allowsUnprotectedApi',
    default: false,
    documentation:
      'Whether secrets are resolved although the API needs no authentication. Everybody who reaches it can then read them all.',
  }),
};
