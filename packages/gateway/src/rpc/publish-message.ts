/** Translates the gRPC call PublishMessage into its gateway command. */
import { publishMessage } from '../commands/publish-message.js';
import { durationMs, int64OfKey } from '../grpc/int64.js';
import { commandRpc } from './unary-rpc.js';

export const publishMessageRpc = commandRpc('PublishMessage', publishMessage, {
  request: ({ name, correlationKey, messageId, timeToLive, variables, tenantId, businessId }) => ({
    name,
    correlationKey,
    messageId,
    timeToLiveMs: durationMs(timeToLive),
    variables,
    tenantId,
    businessId,
  }),
  response: ({ key, tenantId }) => ({ key: int64OfKey(key), tenantId }),
});
