/** How many instances of each definition wait for messages. */
import {
  EVERYTHING,
  messageSubscriptionResource,
  object,
  optional,
  page,
  pageOf,
  processDefinitionMessageSubscriptionStatisticsResult,
} from '@grevy/api';
import { withoutStartEventCopies } from '../messages/start-event-copies.js';
import { ok } from '../response.js';
import { optionalJsonBody } from '../http/request-body.js';
import { operation } from '../operation.js';
import { pageOfRows } from '../rows.js';
import { searchResult } from '../search.js';
import { READS_INSTANCES } from '../permissions.js';

export const MESSAGE_SUBSCRIPTION_STATISTICS = operation({
  method: 'POST',
  path: '/process-definitions/statistics/message-subscriptions',
  summary: 'Open message subscriptions by process definition',
  writes: false,
  permission: READS_INSTANCES,
  body: optionalJsonBody(
    object({ filter: optional(messageSubscriptionResource.filter, EVERYTHING), page }, 'refused'),
  ),
  response: ok(pageOf(processDefinitionMessageSubscriptionStatisticsResult)),
  handle: async ({ body }, call) => {
    const filter = withoutStartEventCopies(body.filter, call.services.listsStartEventsOnce);
    const items = await call.ask('subscription-statistics', { filter });
    return searchResult(
      pageOfRows(items, 'processDefinitionKey', { filter: EVERYTHING, sort: [], page: body.page }),
    );
  },
});
