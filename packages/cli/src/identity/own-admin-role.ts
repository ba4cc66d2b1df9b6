/** Keeps administrators from locking themselves out by accident. */
import type { SecuritySettings } from '@grevy/api';
import {
  endsAdminRole,
  type Identity,
  type IdentityItem,
  mayEndAdminRole,
  type Membership,
  OWN_ADMIN_WARNING,
  OWN_RULE_WARNING,
  type Removal,
  SECURITY_PATH,
} from '@grevy/api/identity';
import type { RestClient } from '../rest/rest-client.js';
import { confirm, type ConfirmOptions } from '../terminal/confirm.js';

/**
 * Asks for confirmation if the removal would end the caller's own admin role.
 * @throws CommandFailure if the caller does not confirm
 */
export function confirmRemoval(removal: Removal, rest: RestClient, options: ConfirmOptions): Promise<void> {
  return confirmIf((own) => endsAdminRole(own, removal), OWN_ADMIN_WARNING, rest, options);
}

/**
 * Asks for confirmation if the edit of a mapping rule may end the caller's own admin role.
 * @throws CommandFailure if the caller does not confirm
 */
export function confirmRuleEdit(
  rule: Identity,
  before: IdentityItem,
  after: IdentityItem,
  rest: RestClient,
  options: ConfirmOptions,
): Promise<void> {
  return confirmIf((own) => mayEndAdminRole(own, rule, before, after), OWN_RULE_WARNING, rest, options);
}

async function confirmIf(
  endsRole: (own: readonly Membership[]) => boolean,
  warning: string,
  rest: RestClient,
  options: ConfirmOptions,
): Promise<void> {
  if (options.yes === true) return;
  const { ownMemberships } = await rest.send<SecuritySettings>('GET', SECURITY_PATH);
  if (endsRole(ownMemberships))
    await confirm(`${warning}. Continue`, options.json !== true, 'Confirm with --yes');
}
