/**
 * Lists the newest messages and the open subscriptions. It also reports near misses: a message and a subscription that almost
 * match.
 */
import type { ListedMessage, MessageOverview, MessageState } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { nearMisses, type Subscription } from '@grevy/api/near-misses';
import { SUBSCRIPTION_STATES } from '../../entities/message-subscriptions/row.js';
import { maskMessageOverview } from '../../entities/messages/masking.js';
import { MAX_NEAR_MISSES } from '../../limits.js';
import { compareTexts } from '../../merging/combined-rows.js';
import { isAmong } from '../../search/sql-conditions.js';
import type { Database } from '../../storage/sqlite.js';
import type { QueryDefinition, QueryShards } from '../query-definition.js';
import { keyOf } from '../result-rows.js';
import { hasLooseKey, hasName, holds, MessageRows } from './message-rows.js';
import {
  type Candidates,
  candidates,
  type CandidatesQuery,
  mergedCandidates,
  NEAR_MISS_CANDIDATES,
} from './near-miss-candidates.js';

export interface MessageOverviewQuery {
  readonly messageName?: string | undefined;
  /** The correlation key to search for. Other spellings of the key match too. */
  readonly correlationKey?: string | undefined;
  /** Filters only the messages, and not the subscriptions. */
  readonly state?: MessageState | undefined;
  /** Lists only the subscriptions of this instance, also those that were closed without a message. */
  readonly processInstanceKey?: string | undefined;
  readonly limit: number;
  readonly nowMs: number;
}

interface Lists {
  readonly messages: readonly ListedMessage[];
  readonly subscriptions: readonly Subscription[];
}

type Pages = Lists & Pick<MessageOverview, 'hasMoreMessages' | 'hasMoreSubscriptions'>;

export const MESSAGE_OVERVIEW: QueryDefinition<MessageOverviewQuery, MessageOverview> = {
  permission: 'of-each-kind',
  run: (database, query, access) => {
    const pages = newest(query, [listsOf(database, query, access)]);
    return explained(pages, candidates(database, candidatesQuery(pages, query), access));
  },
  merge: mergeOverviews,
  mask: (result, { correlationKey }, masking) => maskMessageOverview(result, correlationKey, masking),
};

/** Reads the lists. Each gets up to one entry more than the limit, to show whether there are more. */
function listsOf(database: Database, query: MessageOverviewQuery, access: Access): Lists {
  const { messageName, correlationKey, state, processInstanceKey } = query;
  const rows = new MessageRows(database, access, query.nowMs);
  const limit = query.limit + 1;
  const address = [
    ...(messageName === undefined ? [] : [hasName(messageName)]),
    ...(correlationKey === undefined ? [] : [hasLooseKey(correlationKey)]),
  ];
  if (processInstanceKey !== undefined) {
    const where = [
      ...address,
      isAmong('instance', [keyOf(processInstanceKey)]),
      holds(`instance IS NOT NULL AND (isOpen = 1 OR state = ${SUBSCRIPTION_STATES.indexOf('DELETED')})`),
    ];
    const subscriptions = rows.subscriptions({ index: 'messageSubscriptionsByInstance', where, limit });
    return { messages: [], subscriptions };
  }
  const where = [...address, holds('isOpen = 1 AND instance IS NOT NULL')];
  return {
    messages: rows.messages({
      index: indexOfMessages(query),
      where: [...address, ...(state === undefined ? [] : [rows.hasState(state)])],
      limit,
    }),
    subscriptions:
      correlationKey === undefined
        ? rows.subscriptions({ index: 'openMessageSubscriptionsByTime', where, limit }, 'updatedMs')
        : rows.subscriptions({ index: 'messageSubscriptionsByLooseKey', where, limit }),
  };
}

function indexOfMessages({ messageName, correlationKey, state }: MessageOverviewQuery): string {
  if (correlationKey !== undefined) return 'messagesByLooseKey';
  if (state !== undefined && state !== 'CORRELATED') return 'unreceivedMessages';
  return messageName === undefined ? 'messagesByTime' : 'messagesByName';
}

function newest({ limit }: MessageOverviewQuery, parts: readonly (Lists & Partial<Pages>)[]): Pages {
  const messages = parts
    .flatMap((part) => part.messages)
    .sort((one, other) => compareTexts(other.publishDate, one.publishDate));
  const subscriptions = parts
    .flatMap((part) => part.subscriptions)
    .sort((one, other) => compareTexts(other.openDate, one.openDate));
  return {
    messages: messages.slice(0, limit),
    subscriptions: subscriptions.slice(0, limit),
    hasMoreMessages: messages.length > limit || parts.some((part) => part.hasMoreMessages === true),
    hasMoreSubscriptions:
      subscriptions.length > limit || parts.some((part) => part.hasMoreSubscriptions === true),
  };
}

const isUnreceived = ({ state }: ListedMessage) => state !== 'CORRELATED';

function candidatesQuery(
  { messages, subscriptions }: Lists,
  { nowMs }: MessageOverviewQuery,
): CandidatesQuery {
  const addressOf = ({ messageName, correlationKey }: ListedMessage | Subscription) => ({
    messageName,
    correlationKey: correlationKey ?? '',
  });
  return {
    ofMessages: messages.filter(isUnreceived).map(addressOf),
    ofSubscriptions: subscriptions.map(addressOf),
    nowMs,
  };
}

function explained(pages: Pages, found: Candidates): MessageOverview {
  // Every partition has its own subscription for each start event, so the duplicates are removed.
  const startEvents = new Map(
    found.startEvents.map((each) => [
      JSON.stringify([each.tenantId, each.processDefinitionId, each.elementId]),
      each,
    ]),
  );
  const unreceived = pages.messages.filter(isUnreceived);
  const missesOf = (messages: readonly ListedMessage[], subscriptions: readonly Subscription[]) =>
    nearMisses(messages, subscriptions)
      // A near miss pairs a message with a subscription that it almost matched. Drop it if the message was received, but the
      // caller may see none of the receivers.
      .filter(({ message }) => isUnreceived(message) || message.receivers.length > 0)
      .slice(0, MAX_NEAR_MISSES);
  return {
    ...pages,
    messages: pages.messages.map((message) => {
      const similar = found.ofMessages[unreceived.indexOf(message)];
      return {
        ...message,
        nearMisses: similar ? missesOf([message], [...similar, ...startEvents.values()]) : [],
      };
    }),
    subscriptions: pages.subscriptions.map((subscription, index) => ({
      ...subscription,
      nearMisses: missesOf(found.ofSubscriptions[index] ?? [], [subscription]),
    })),
  };
}

/**
 * Merges the overviews of all shards. It searches again for messages that almost matched a subscription, because each shard has
 * compared only its own messages and subscriptions.
 */
async function mergeOverviews(
  query: MessageOverviewQuery,
  shards: QueryShards<MessageOverviewQuery, MessageOverview>,
): Promise<MessageOverview> {
  const parts = (await shards.askAll(query)).map((part) => ({
    ...part,
    messages: part.messages.map(({ nearMisses: _nearMisses, ...message }) => message),
    subscriptions: part.subscriptions.map(({ nearMisses: _nearMisses, ...subscription }) => subscription),
  }));
  const pages = newest(query, parts);
  const wanted = candidatesQuery(pages, query);
  return explained(pages, mergedCandidates(wanted, await shards.of(NEAR_MISS_CANDIDATES).askAll(wanted)));
}
