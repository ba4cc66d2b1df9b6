/** The stored users, groups, roles, tenants, mapping rules and authorizations (spec 32 §1). */
import { tree } from '../values/setting-tree.js';
import { optionalText, toggle } from '../values/setting-types.js';

export const IDENTITY_SETTINGS = {
  'camunda.security.initialization': tree({
    documentation:
      'The lists `users`, `groups`, `roles`, `tenants`, `mapping-rules` and `authorizations`, and the members of `default-roles`. A start creates the entries that are new. It changes nothing that exists, and what was deleted stays deleted.',
  }),
  'grevy.security.restoreInitialData': optionalText({
    documentation:
      'Any text, such as today’s date. The first start with each new text also creates the entries of `camunda.security.initialization` that were deleted.',
  }),
  'camunda.security.id-validation-pattern': optionalText({
    documentation:
      'Regular expression for the ids of new users, groups, roles, tenants and mapping rules. By default they consist of letters, digits and `_@.+-`.',
  }),
  'grevy.security.allowRemoteSetup': toggle({
    default: false,
    documentation:
      'Whether `POST /v2/setup/user` may create the first administrator from another machine, or through a proxy.',
  }),
};
