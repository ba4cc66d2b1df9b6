/** Translates the gRPC call BroadcastSignal into its gateway command. */
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import { broadcastSignal } from '../commands/broadcast-signal.js';
import { int64OfKey } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const broadcastSignalRpc = commandRpc('BroadcastSignal', broadcastSignal, {
  // The request in Zeebe 8.3 has no tenant field, so an empty tenant means the default tenant (spec 01 §1.4).
  request: ({ signalName, variables, tenantId }) => ({
    signalName,
    variables,
    tenantId: tenantId || DEFAULT_TENANT_ID,
  }),
  response: ({ key, tenantId }) => ({ key: int64OfKey(key), tenantId }),
});
