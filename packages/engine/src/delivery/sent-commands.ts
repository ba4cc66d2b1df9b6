/**
 * Builds the outbox entries for the commands that a batch sends to other partitions (ADR 106). The entries omit resources and
 * variables, and `withPayload` adds them from the state later. Otherwise the batch would hold that data twice, which would halve
 * the maximum size of a deployment, signal or message.
 */
import { EMPTY_DOCUMENT, NO_KEY, type CommandRequest } from '@grevy/protocol';
import type { DueCommand } from '../checks/due-command.js';
import { invariant } from '../failure.js';
import type { EngineState } from '../state/engine-state.js';
import { SENT_VALUES, type OutboxEntry } from '../state/outbox.js';

type Content = OutboxEntry['content'];

const OMITTED: Content = { type: 'OMITTED', value: {} };

const SEQUENCES_PER_MS = 1000;

/**
 * Builds the outbox entries for commands to other partitions. Receivers drop a repeated sequence number as a duplicate. The
 * numbers are therefore derived from the clock, so that a partition never reuses one, even after losing the end of its log.
 */
export function entriesOf(
  state: EngineState,
  commands: readonly CommandRequest[],
  systemTimeMs: number,
): readonly OutboxEntry[] {
  let sequence = Math.floor(systemTimeMs) * SEQUENCES_PER_MS;
  return commands.map((command) => {
    const { partitionId, intent, key } = command;
    sequence = Math.max(sequence, state.outbox.queueOf(partitionId).lastSequence) + 1;
    return { partitionId, sequence, intent, key, content: withoutPayload(command as DueCommand) };
  });
}

function withoutPayload({ valueType, intent, key, value }: DueCommand): Content {
  const isDistributed = key !== NO_KEY && valueType !== 'COMMAND_DISTRIBUTION';
  if (isDistributed) return OMITTED;
  if (valueType === 'PROCESS_MESSAGE_SUBSCRIPTION' && intent === 'CORRELATE') {
    return { type: valueType, value: { ...value, variables: EMPTY_DOCUMENT } };
  }
  invariant(valueType in SENT_VALUES, `Expected ${valueType} among the values that partitions exchange`);
  return { type: valueType, value } as Content;
}

export function withPayload(state: EngineState, entry: OutboxEntry): OutboxEntry {
  const { intent, key, content } = entry;
  if (content?.type === 'OMITTED') {
    return { ...entry, content: state.pendingDistributions.getOrThrow(key).started.commandValue as Content };
  }
  if (content?.type !== 'PROCESS_MESSAGE_SUBSCRIPTION' || intent !== 'CORRELATE') return entry;
  const { type, value } = content;
  const subscription = state.messageSubscriptions.find(value.elementInstanceKey, value.messageName);
  invariant(
    subscription !== undefined,
    `Expected a subscription that correlates message ${value.messageKey}`,
  );
  return { ...entry, content: { type, value: { ...value, variables: subscription.value.variables } } };
}
