/** Every partition has its own subscription for a message start event. Clients of 8.10 expect to find the event once (spec 36 §8). */
import type { Filter } from '@grevy/api';
import { keyToText, makeKey } from '@grevy/protocol';
import { allOf, anyOf, where } from '../conditions.js';

/** The filter fields that identify a client of 8.10. Clients of 8.9 never send them, so their results are unchanged. */
const KINDS_OF_EVENTS: ReadonlySet<string> = new Set([
  'messageSubscriptionType',
  'toolName',
  'inboundConnectorType',
]);

const IS_NO_COPY = anyOf(
  where('processInstanceKey', { operator: '$exists', value: true }),
  where('messageSubscriptionKey', { operator: '$lt', value: keyToText(makeKey(2, 0)) }),
);

/**
 * Every partition has a copy of a start event's subscription. This function restricts a search filter to one of the copies, if
 * the filter comes from a Camunda 8.10 client.
 * @param isAlways whether the compatibility setting demands this restriction for all clients
 */
export function withoutStartEventCopies(filter: Filter, isAlways: boolean): Filter {
  return isAlways || asksForKindOfEvent(filter) ? withStartEventsOnce(filter) : filter;
}

function asksForKindOfEvent(filter: Filter): boolean {
  if (filter.kind === 'field') return KINDS_OF_EVENTS.has(filter.field);
  return 'filters' in filter && filter.filters.some(asksForKindOfEvent);
}

/** Restricts a filter so that, for start events, it matches only the subscriptions of partition 1. */
export function withStartEventsOnce(filter: Filter): Filter {
  return allOf(filter, IS_NO_COPY);
}
