/** Helpers for the commands that change identity data (spec 32 §3). */
import { IDENTITY_PARTITION_ID } from '@grevy/identity';
import { DEFAULT_TENANT_ID, type OwnerType, type ValueType } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { CommandServices } from '../command.js';
import { permissionDenied } from '../errors.js';
import { GrpcError, StatusCode } from '../grpc/status.js';
import type { AnswerOf, RecordCommand } from '../routing/command-sender.js';
import { areUsersStored, isConfinedToOwnTenants } from './management-rules.js';

/** Whether owners of this type are managed outside Grevy, so that partition 1 cannot check that they exist. */
export function isUnstored(type: OwnerType, { settings }: CommandServices): boolean {
  if (type === 'USER' || type === 'GROUP') return !areUsersStored(settings.authentication);
  return type === 'CLIENT';
}

/**
 * Checks that the caller may change identity data, which needs access to the default tenant.
 * @throws GrpcError (PERMISSION_DENIED)
 */
export function requireAllIdentities({ access }: Caller): void {
  if (!isConfinedToOwnTenants(access)) return;
  throw permissionDenied(
    `Expected to change users, groups, roles or tenants, but that needs access to the tenant '${DEFAULT_TENANT_ID}'`,
  );
}

/** Sends an identity command to partition 1, and resolves to its event once this gateway's copy of the data has the change. */
export async function sendIdentityCommand<V extends ValueType>(
  command: RecordCommand<V>,
  caller: Caller,
  { commands, identity }: CommandServices,
): Promise<AnswerOf<V>> {
  const event = await commands.sendTo(IDENTITY_PARTITION_ID, command, caller);
  await identity.refresh().catch(() => {
    // Use ABORTED, because clients retry UNAVAILABLE automatically, and the change is already stored.
    throw new GrpcError(
      StatusCode.ABORTED,
      'The change is stored, but this gateway could not read it back in time.',
    );
  });
  return event;
}
