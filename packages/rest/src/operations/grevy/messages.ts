/** The operation that explains why a message has not arrived. */
import {
  choice,
  DEFAULT_LISTED_MESSAGES,
  integer,
  key,
  MAX_LISTED_MESSAGES,
  MESSAGE_STATES,
  messageOverview,
  object,
  optional,
  text,
} from '@grevy/api';
import { isPermitted } from '@grevy/protocol';
import { jsonBody } from '../../http/request-body.js';
import { withExistingReceivers } from '../../messages/existing-receivers.js';
import { operation } from '../../operation.js';
import { READS_INSTANCES } from '../../permissions.js';
import { badRequest } from '../../problem.js';
import { ok } from '../../response.js';

export const MESSAGE_OVERVIEW_OPERATION = operation({
  method: 'POST',
  path: '/grevy/messages/search',
  summary:
    'The newest messages and open subscriptions, each with the near misses that kept it from the other',
  writes: false,
  permission: READS_INSTANCES,
  isShared: true,
  body: jsonBody(
    object(
      {
        messageName: optional(text),
        correlationKey: optional(text),
        state: optional(choice(...MESSAGE_STATES)),
        processInstanceKey: optional(key),
        limit: optional(integer, DEFAULT_LISTED_MESSAGES),
      },
      'refused',
    ),
  ),
  response: ok(messageOverview),
  handle: async ({ body }, call) => {
    if (body.limit < 1 || body.limit > MAX_LISTED_MESSAGES) {
      throw badRequest(`Expected limit to be from 1 to ${MAX_LISTED_MESSAGES}, but was ${body.limit}`);
    }
    const overview = await call.ask('message-overview', { ...body, nowMs: call.services.runtime.now() });
    const found = await withExistingReceivers(overview, await call.readModel(), call.access);
    return isPermitted(call.access.permissions, 'MESSAGE.READ')
      ? found
      : { ...found, missingPermission: 'MESSAGE.READ' };
  },
});
