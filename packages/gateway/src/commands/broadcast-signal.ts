/** Broadcasts a signal to its subscriptions on all partitions. */
import { type AnyPermission, isPermittedAnywhere, type Key, perResource } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import { warnOfIgnoredKey } from '../idempotency-keys.js';
import { parseNewVariables } from '../variables.js';
import { authorize } from '../authorize.js';
import { newCommand } from '../routing/record-command.js';

export interface BroadcastSignal {
  readonly signalName: string;
  readonly variables: string;
  readonly tenantId: string;
}

const RECEIVING: AnyPermission = [
  'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE',
  'PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE',
];

export const broadcastSignal: UnaryCommand<
  BroadcastSignal,
  { readonly key: Key; readonly tenantId: string }
> = {
  permission: perResource(...RECEIVING),
  execute: async (request, caller, services) => {
    const { commands, tenants, settings } = services;
    warnOfIgnoredKey(caller, services);
    const variables = parseNewVariables(request.variables, caller.access, settings);
    const tenantId = tenants.ofRequest('BroadcastSignal', request.tenantId, caller.access);
    // The engine checks permissions only for the processes that subscribe to the signal. On a partition without subscribers, it
    // would accept any caller. So the gateway itself rejects a caller who has the permission for no process at all.
    if (!RECEIVING.some((each) => isPermittedAnywhere(caller.access.permissions, each)))
      authorize(caller.access, RECEIVING);
    const command = newCommand('SIGNAL', 'BROADCAST', {
      signalName: request.signalName,
      variables,
      tenantId,
    });
    const { key } = await commands.sendTo(await commands.nextPartition(caller), command, caller);
    return { key, tenantId };
  },
};
