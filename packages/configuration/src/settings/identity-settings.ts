/** The stored users, groups, roles, tenants, mapping rules and authorizations (spec 32 §1). */
import { tree } from '../values/setting-tree.js';
import { optionalText, toggle } from '../values/setting-types.js';

export const IDENTITY_SETTINGS = {
  'camunda.security.initialization': tree({
    documentation:
      'The lists `users`, `groups`, `roles`, `tenants`, `mapping-rules` and `authorizations`, and the members of `default-roles`. A start creates the entries that are new. It changes nothing that exists, and what was deleted stays deleted.',
  }),
  'grevy.security.readyRoles': tree({
    isList: true,
    documentation:
      'A list of ready roles to grant. Each entry has a `role` (`requester`, `clerk`, `operator`, `worker` or `deployer`) and who gets it: `users`, `groups`, `clients`, `roles` or `mappingRules`. It is for all processes unless it names `processes`, `decisions` or `messages`. A start grants what is new, and what was revoked stays revoked.',
  }),
  'grevy.security.restoreInitialData': optionalText({
    documentation:
      'Any string, such as today’s date. The first start with each new value also creates the entries of `camunda.security.initialization` and `grevy.security.readyRoles` that were deleted.',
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
