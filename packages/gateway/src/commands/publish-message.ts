/** Publishes a message on the partition of its correlation key. */
import { type InboundEventValue, type Key, NO_INBOUND_EVENT, perResource } from '@grevy/protocol';
import { storedTraceparent } from '../caller-span.js';
import type { UnaryCommand } from '../command.js';
import { saturatedDurationMs } from '../durations.js';
import { warnOfIgnoredKey } from '../idempotency-keys.js';
import { type GivenVariables, parseNewVariables } from '../variables.js';
import { authorize } from '../authorize.js';
import { newCommand } from '../routing/record-command.js';

export interface PublishMessage {
  readonly name: string;
  readonly correlationKey: string;
  readonly messageId: string;
  readonly timeToLiveMs: number;
  readonly variables: GivenVariables;
  readonly tenantId: string;
  readonly businessId?: string | undefined;
  readonly inbound?: InboundEventValue | undefined;
}

export const publishMessage: UnaryCommand<PublishMessage, { readonly key: Key; readonly tenantId: string }> =
  {
    permission: perResource('MESSAGE.CREATE'),
    execute: async (request, caller, services) => {
      const { commands, tenants, settings } = services;
      warnOfIgnoredKey(caller, services);
      authorize(caller.access, 'MESSAGE.CREATE', request.name);
      const variables = parseNewVariables(request.variables, caller.access, settings);
      const tenantId = tenants.ofRequest('PublishMessage', request.tenantId, caller.access);
      const { name, correlationKey, messageId, businessId = '', inbound = NO_INBOUND_EVENT } = request;
      const timeToLive = saturatedDurationMs(request.timeToLiveMs);
      const command = newCommand('MESSAGE', 'PUBLISH', {
        name,
        correlationKey,
        messageId,
        timeToLive,
        variables,
        tenantId,
        businessId,
        inbound,
        traceparent: storedTraceparent(caller, services),
      });
      const partitionId = await commands.partitionOfMessage(correlationKey, caller);
      const { key } = await commands.sendTo(partitionId, command, caller);
      return { key, tenantId };
    },
  };
