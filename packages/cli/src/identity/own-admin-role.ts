/** Keeps administrators from locking themselves out by accident. */
import type { SecuritySettings } from '@grevy/api';
import { endsAdminRole, OWN_ADMIN_WARNING, type Removal, SECURITY_PATH } from '@grevy/api/identity';
import type { RestClient } from '../rest/rest-client.js';
import { confirm } from '../terminal/confirm.js';
import type { OutputOptions } from '../terminal/output.js';

export interface RemovalOptions extends OutputOptions {
  readonly yes?: boolean;
}

/**
 * Asks for confirmation if the removal would end the caller's own admin role.
 * @throws CommandFailure if the caller does not confirm
 */
export async function confirmRemoval(
  removal: Removal,
  rest: RestClient,
  options: RemovalOptions,
): Promise<void> {
  if (options.yes === true) return;
  const { ownMemberships } = await rest.send<SecuritySettings>('GET', SECURITY_PATH);
  if (endsAdminRole(ownMemberships, removal))
    await confirm(`${OWN_ADMIN_WARNING}. Continue`, options.json !== true, 'Confirm with --yes');
}
