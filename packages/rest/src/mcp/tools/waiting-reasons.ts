/** The tools `getWaitingReasons` and `searchMessages`: why an instance waits, and why a message has missed it. */
import type { HoldPurpose, ListedMessage, MessageOverview, ProcessInstance, WaitState } from '@grevy/api';
import { holdReason } from '@grevy/protocol';
import { describeNearMiss, type NearMiss } from '@grevy/api/near-misses';
import { callOperation, operationAt } from '../call-operation.js';
import { MAX_TOOL_WAITING_REASONS } from '../../limits.js';
import type { RunTool } from '../tool.js';

const GET_INSTANCE = operationAt('GET', '/process-instances/{processInstanceKey}');
const SEARCH_MESSAGES = operationAt('POST', '/grevy/messages/search');

export const getWaitingReasons: RunTool = async (operation, given, call) => {
  const { items, hold } = (await callOperation(operation, given, call)) as {
    readonly items: readonly WaitState[];
    readonly hold?: HoldPurpose;
  };
  const { state } = (await callOperation(GET_INSTANCE, given, call)) as ProcessInstance;
  const { subscriptions, missingPermission } = (await callOperation(
    SEARCH_MESSAGES,
    given,
    call,
  )) as MessageOverview;
  return {
    state,
    ...(hold && { hold: holdReason(hold === 'EXPORT') }),
    waitingReasons: items.slice(0, MAX_TOOL_WAITING_REASONS),
    totalWaitingReasons: items.length,
    nearMisses: subscriptions.flatMap(({ nearMisses }) => nearMisses.map(explained)),
    ...(missingPermission !== undefined && { missingPermissionForNearMisses: missingPermission }),
  };
};

export const searchMessages: RunTool = async (operation, given, call) => {
  const overview = (await callOperation(operation, given, call)) as MessageOverview;
  return {
    ...overview,
    messages: overview.messages.map((each) => ({ ...each, nearMisses: each.nearMisses.map(explained) })),
    subscriptions: overview.subscriptions.map((each) => ({
      ...each,
      nearMisses: each.nearMisses.map(explained),
    })),
  };
};

function explained(miss: NearMiss<ListedMessage>): object {
  const { messageName, correlationKey, publishDate } = miss.message;
  const { processDefinitionId, processInstanceKey, elementId } = miss.subscription;
  return {
    explanation: describeNearMiss(miss),
    reasons: miss.reasons,
    message: { messageName, correlationKey, publishDate },
    subscription: { processDefinitionId, processInstanceKey, elementId },
  };
}
