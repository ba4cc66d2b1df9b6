/**
 * The bookkeeping that a partition attaches to a record: the partition's feature level, and the commands that it exchanges with
 * other partitions (ADR 106).
 * An attachment changes the state like an event, right after its record is applied. It has no log position of its own, so
 * exporters see neither an extra record nor a gap.
 */
import { object, STORED_ONLY_SINCE_1_1, type Infer } from '@grevy/protocol/schema';
import type { EngineState } from '../state/engine-state.js';
import { entityCodec } from '../state/entity-codec.js';
import { outboxEntry } from '../state/outbox.js';
import { withPayload } from './sent-commands.js';

const receipt = object((field) => ({ partitionId: field.int(), sequence: field.long() }));
const truncation = object((field) => ({ partitionId: field.int(), firstIndex: field.long() }));

const attachment = object((field) => ({
  /** The feature level from this record on; 0 leaves the level unchanged. */
  featureLevel: field.int(0),
  /**
   * The sending partition and the sequence number, if this record is a command from another partition. The list has at most one
   * entry.
   */
  received: field.listOf(receipt),
  /** The commands that the batch ending with this record sends to other partitions. */
  sent: field.listOf(outboxEntry),
  /** The commands to other partitions that the outbox need not keep any longer. */
  truncated: field.listOf(truncation),
  /**
   * If this batch has overtaken postponed commands, this is the log position of the oldest of them (ADR 266). It is set only on
   * the first record of the batch.
   */
  overtakenPosition: field.long(0, STORED_ONLY_SINCE_1_1),
}));
export type Attachment = Infer<typeof attachment>;

export const EMPTY_ATTACHMENT: Attachment = {
  featureLevel: 0,
  received: [],
  sent: [],
  truncated: [],
  overtakenPosition: 0,
};

export const ATTACHMENT_CODEC = entityCodec(attachment);

export function applyAttachment(
  state: EngineState,
  { featureLevel, received, sent, truncated }: Attachment,
): void {
  state.featureLevel.raise(featureLevel);
  for (const { partitionId, sequence } of received) state.inbox.received(partitionId, sequence);
  for (const entry of sent) state.outbox.append(withPayload(state, entry));
  for (const { partitionId, firstIndex } of truncated) state.outbox.truncate(partitionId, firstIndex);
}
