/**
 * The commands with which administrators delete a person from the directory, or mark a person as having left or returned (ADR
 * 302).
 */
import { IDENTITY_PARTITION_ID } from '@grevy/identity';
import { type InputOf, perResource } from '@grevy/protocol';
import { authorize } from '../authorize.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import { invalidArgument, notFound } from '../errors.js';
import { requireAllIdentities } from '../identity/identity-commands.js';
import { areUsersStored } from '../identity/management-rules.js';
import { newCommand } from '../routing/record-command.js';

export const deletePerson = personCommand('DELETE', 'USER.DELETE');

export const markAsReturned = personCommand('RETURN', 'USER.UPDATE');

export const markAsLeft = personCommand(
  'LEAVE',
  'USER.UPDATE',
  async (username, { people, settings, runtime }) => {
    const expected = `Expected to mark the person '${username}' as having left`;
    // Refuse this if the server stores its users itself, because a user who was marked as having left could still sign in with
    // their password.
    if (areUsersStored(settings.authentication))
      throw invalidArgument(`${expected}, but this server stores its users itself. Delete the user instead.`);
    const directory = await people.current();
    if (!directory.ids('USER').has(username) && !directory.hasLeft(username))
      throw notFound(`${expected}, but nobody in the directory has this username`);
    // Store the person's current tenants with the entry. Members of those tenants can then still see the person's name after the
    // memberships have been removed.
    return {
      leftAt: Math.floor(runtime.now()),
      tenantIds: directory.containersOf(['USER', username], 'TENANT'),
    };
  },
);

function personCommand(
  intent: 'DELETE' | 'LEAVE' | 'RETURN',
  permission: 'USER.DELETE' | 'USER.UPDATE',
  fieldsOf?: (username: string, services: CommandServices) => Promise<InputOf<'PERSON'>>,
): UnaryCommand<{ readonly username: string }, void> {
  return {
    permission: perResource(permission),
    execute: async ({ username }, caller, services) => {
      authorize(caller.access, permission, username);
      requireAllIdentities(caller);
      const command = newCommand('PERSON', intent, { ...(await fieldsOf?.(username, services)), username });
      await services.commands.sendTo(IDENTITY_PARTITION_ID, command, caller);
    },
  };
}
