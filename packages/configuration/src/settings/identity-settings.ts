/** The stored users, groups, roles, tenants, mapping rules and authorizations (spec 32 §1). */
import { DEFAULT_PEOPLE_RETENTION_MS } from '@grevy/gateway/default-settings';
import { tree } from '../values/setting-tree.js';
import { optionalInteger, optionalText, retention, toggle } from '../values/setting-types.js';

export const IDENTITY_SETTINGS = {
  'camunda.security.initialization': tree({
    topic: 'access',
    documentation:
      'Initial identity data: the lists `users`, `groups`, `roles`, `tenants`, `mapping-rules` and `authorizations`, and the members of `default-roles`. A start creates only the new entries.',
  }),
  'grevy.security.readyRoles': tree({
    topic: 'access',
    isList: true,
    documentation:
      'A list of ready roles to grant. Each entry has a `role` and its owners: `users`, `groups`, `clients`, `roles` or `mappingRules`. A role applies to all processes unless the entry names `processes`, `decisions` or `messages`.',
  }),
  'grevy.security.restoreInitialData': optionalText({
    topic: 'access',
    documentation:
      'Any string, such as today’s date. The first start with a new value recreates the deleted entries of `camunda.security.initialization` and `grevy.security.readyRoles`.',
  }),
  'camunda.security.id-validation-pattern': optionalText({
    topic: 'access',
    documentation:
      'Regular expression for the IDs of new users, groups, roles, tenants and mapping rules. By default, IDs may contain letters, digits and `_@.+-`.',
  }),
  'grevy.security.minPasswordLength': optionalInteger({
    topic: 'access',
    min: 1,
    max: 64,
    documentation:
      "The minimum length of every new password, including those of initial users. By default, the pages and a change of one's own password demand 8 characters, and all other ways take any length.",
  }),
  'grevy.security.people.retention': retention({
    topic: 'oidc',
    default: DEFAULT_PEOPLE_RETENTION_MS,
    min: 1_000,
    documentation:
      'How long the directory of people keeps the name, address and groups of somebody who no longer signs in, or `unlimited`.',
  }),
  'grevy.security.people.trustUnverifiedEmail': toggle({
    topic: 'oidc',
    default: false,
    documentation:
      'Whether notifications go to the claim `email` even without `email_verified: true`, and a username claim other than `email` may repeat an unverified address. Set it only if people cannot change their own addresses.',
  }),
  'grevy.security.people.ignoreEmailVerified': toggle({
    topic: 'oidc',
    default: false,
    documentation:
      'Whether an address with `email_verified: false` counts as verified: for signing in, for mapping rules and for notifications. authentik sends that for everybody. Set it only if people cannot change their own addresses.',
  }),
  'grevy.security.allowRemoteSetup': toggle({
    topic: 'access',
    default: false,
    documentation:
      'Whether `POST /v2/setup/user` may create the first administrator from another machine, or through a proxy.',
  }),
};
