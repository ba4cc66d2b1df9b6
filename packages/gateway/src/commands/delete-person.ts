/** Deletes what the directory of people remembers of somebody's sign-in at a provider (ADR 302). */
import { IDENTITY_PARTITION_ID } from '@grevy/identity';
import { NO_KEY, perResource, VALUE_TYPES } from '@grevy/protocol';
import { authorize } from '../authorize.js';
import type { UnaryCommand } from '../command.js';
import { requireAllIdentities } from '../identity/identity-commands.js';

export const deletePerson: UnaryCommand<{ readonly username: string }, void> = {
  permission: perResource('USER.DELETE'),
  execute: async ({ username }, caller, { commands }) => {
    authorize(caller.access, 'USER.DELETE', username);
    requireAllIdentities(caller);
    const value = VALUE_TYPES.PERSON.value.create({ username });
    const command = { valueType: 'PERSON', intent: 'DELETE', key: NO_KEY, value } as const;
    await commands.sendTo(IDENTITY_PARTITION_ID, command, caller);
  },
};
