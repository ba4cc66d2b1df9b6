/**
 * Finds candidates for near misses: a message and a subscription that almost match, for example with a slightly different
 * correlation key. The two are often on different partitions.
 */
import type { ListedMessage } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { Subscription } from '@grevy/api/near-misses';
import { MAX_COMPARED_START_EVENTS, MAX_NEAR_MISS_CANDIDATES } from '../../limits.js';
import type { QueryDefinition } from '../query-definition.js';
import type { Database } from '../../storage/sqlite.js';
import { hasLooseKey, hasName, holds, MessageRows } from './message-rows.js';

interface Address {
  readonly messageName: string;
  readonly correlationKey: string;
}

export interface CandidatesQuery {
  readonly ofMessages: readonly Address[];
  readonly ofSubscriptions: readonly Address[];
  readonly nowMs: number;
}

/**
 * The candidates for near misses: messages and subscriptions that may almost match. `ofMessages` has a list of subscriptions for
 * each queried message, and `ofSubscriptions` a list of messages for each queried subscription.
 */
export interface Candidates {
  readonly ofMessages: readonly (readonly Subscription[])[];
  readonly ofSubscriptions: readonly (readonly ListedMessage[])[];
  readonly startEvents: readonly Subscription[];
}

/**
 * Finds messages and subscriptions that almost match each other. This query is an internal step of `message-overview`, which
 * masks the final result. If a caller for whom values are masked runs it directly, the result is empty.
 */
export const NEAR_MISS_CANDIDATES: QueryDefinition<CandidatesQuery, Candidates> = {
  permission: 'of-each-kind',
  run: candidates,
  merge: async (query, shards) => mergedCandidates(query, await shards.askAll(query)),
  mask: (_result, query) => Promise.resolve(mergedCandidates(query, [])),
};

export function candidates(database: Database, query: CandidatesQuery, access: Access): Candidates {
  const rows = new MessageRows(database, access, query.nowMs);
  const limit = MAX_NEAR_MISS_CANDIDATES;
  const subscriptionsFor = ({ messageName, correlationKey }: Address) =>
    correlationKey === ''
      ? rows.subscriptions({
          index: 'openMessageSubscriptionsByName',
          where: [holds('isOpen = 1 AND instance IS NOT NULL'), hasName(messageName)],
          limit: 1,
        })
      : rows.subscriptions({
          index: 'messageSubscriptionsByLooseKey',
          where: [hasLooseKey(correlationKey)],
          limit,
        });
  const messagesWith = (key: string) =>
    rows.messages({ index: 'messagesByLooseKey', where: [hasLooseKey(key)], limit });
  const withoutKey = query.ofSubscriptions.length === 0 ? [] : messagesWith('');
  return {
    ofMessages: query.ofMessages.map(subscriptionsFor),
    ofSubscriptions: query.ofSubscriptions.map(({ messageName, correlationKey }) => [
      ...messagesWith(correlationKey),
      ...withoutKey.filter((each) => correlationKey !== '' && each.messageName === messageName),
    ]),
    startEvents: rows.subscriptions(
      {
        index: 'openStartSubscriptions',
        where: [holds('isOpen = 1 AND instance IS NULL')],
        limit: query.ofMessages.length === 0 ? 0 : MAX_COMPARED_START_EVENTS,
      },
      'definition',
    ),
  };
}

export function mergedCandidates(query: CandidatesQuery, parts: readonly Candidates[]): Candidates {
  return {
    ofMessages: query.ofMessages.map((_, index) => parts.flatMap((part) => part.ofMessages[index] ?? [])),
    ofSubscriptions: query.ofSubscriptions.map((_, index) =>
      parts.flatMap((part) => part.ofSubscriptions[index] ?? []),
    ),
    startEvents: parts.flatMap(({ startEvents }) => startEvents),
  };
}
