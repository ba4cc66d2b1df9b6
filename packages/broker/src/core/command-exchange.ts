/**
 * Delivers the commands between this partition and the others exactly once and in order, over links that lose, delay,
 * repeat and reorder them (ADR 106). It has a sender and a receiver for each other partition, and it writes what they have
 * to remember into the attachments of the records.
 */
import {
  currentPartitionCount,
  EMPTY_ATTACHMENT,
  type Attachment,
  type Chain,
  type Engine,
} from '@grevy/engine';
import {
  DEFAULT_TENANT_ID,
  EMPTY_COMMAND_VALUE,
  FEATURE_LEVELS,
  LATEST_FEATURE_LEVEL,
  NO_KEY,
  requiredFeatureLevel,
  type AnyRecord,
  type CommandRequest,
  type CommandSequence,
  type Delivery,
} from '@grevy/protocol';
import type { ReceivedCommand } from './command-queue.js';
import { InboxReceiver } from './inbox-receiver.js';
import { OutboxSender } from './outbox-sender.js';
import type { Moment } from './moment.js';

/** No command has this sequence. */
const PROBE_SEQUENCE = 0;

interface Peer {
  readonly partitionId: number;
  readonly sender: OutboxSender;
  readonly receiver: InboxReceiver;
}

/** Whether a partition has processed all that was sent to it before some moment, and this one all its responses. */
export type DeliveryBarrier = (partitionId: number) => boolean;

export class CommandExchange {
  readonly #peers: Peer[] = [];
  /** There is a peer for every other partition up to this one. */
  #partitionCount = 0;

  /**
   * @param position of the last record on the log
   * @param clusterFeatureLevel the highest level that every broker can read
   */
  constructor(
    private readonly engine: Engine,
    private readonly position: number,
    private readonly clusterFeatureLevel: () => number,
  ) {
    this.#addPeers(currentPartitionCount(engine));
  }

  /** The highest feature level that every broker can read. */
  get writableFeatureLevel(): number {
    return Math.max(this.engine.state.featureLevel.current, this.clusterFeatureLevel());
  }

  /** Whether every broker can read a command. */
  mayWrite(command: Parameters<typeof requiredFeatureLevel>[0]): boolean {
    const level = this.writableFeatureLevel;
    return level === LATEST_FEATURE_LEVEL || requiredFeatureLevel(command) <= level;
  }

  /** The last command of another partition that is on the log or queued for it. */
  acceptedSequenceFrom(partitionId: number): number {
    return this.#peerOf(partitionId)?.receiver.acceptedSequence ?? 0;
  }

  /** Takes what another partition has sent, and calls `accept` for each command that is to be written to the log. */
  receive(
    command: ReceivedCommand,
    delivery: Delivery,
    at: Moment,
    accept: (command: ReceivedCommand, sequence: CommandSequence) => void,
  ): void {
    // A partition that is being added may hear from another one before it has heard of it.
    this.#addPeers(delivery.fromPartitionId);
    const peer = this.#peerOf(delivery.fromPartitionId);
    if (delivery.kind === 'command' && delivery.sequence === PROBE_SEQUENCE) {
      peer?.receiver.acknowledgeNow(at);
      if (delivery.previousSequence > 0) peer?.sender.rewind();
    } else if (delivery.kind === 'command') {
      peer?.receiver.receive({ ...command, delivery }, at, (next) => accept(next, next.delivery));
    } else {
      peer?.sender.acknowledged(delivery, at);
      peer?.sender.responsesProcessed(peer.receiver.processedSequence);
    }
  }

  /**
   * A command is written to the log. Returns its attachment, which has been applied to the state; most have none.
   * @param sequence if it is a command of another partition
   */
  logged(command: AnyRecord, sequence: CommandSequence | undefined): Uint8Array | undefined {
    const { position } = command;
    const { outbox, featureLevel } = this.engine.state;
    let attachment: Attachment = EMPTY_ATTACHMENT;
    let level = this.clusterFeatureLevel();
    if (sequence !== undefined) {
      const { fromPartitionId: partitionId } = sequence;
      this.#peerOf(partitionId)?.receiver.logged({ position, sequence: sequence.sequence });
      attachment = { ...attachment, received: [{ partitionId, sequence: sequence.sequence }] };
      // The sender has heard from every broker, also if this one has not.
      level = Math.max(level, FEATURE_LEVELS.EXACTLY_ONCE_DELIVERY);
      if (level < LATEST_FEATURE_LEVEL) level = Math.max(level, requiredFeatureLevel(command));
    }
    if (level > featureLevel.current) attachment = { ...attachment, featureLevel: level };
    for (const { partitionId, sender } of this.#peers) {
      if (sender.settledIndex === outbox.queueOf(partitionId).firstIndex) continue;
      const truncation = { partitionId, firstIndex: sender.settledIndex };
      attachment = { ...attachment, truncated: [...attachment.truncated, truncation] };
    }
    return attachment === EMPTY_ATTACHMENT ? undefined : this.engine.attach(attachment);
  }

  /** A batch of this chain has added commands to the outbox. */
  trace(chain: Chain): void {
    for (const { sender } of this.#peers) sender.trace(chain);
  }

  /**
   * Ends a turn. What it sends must leave only when the log has the turn.
   * @param unprocessedPosition of the first command on the log that still waits; infinite if none does
   */
  transmit(unprocessedPosition: number, at: Moment, send: (command: CommandRequest) => void): void {
    this.#addPeers(currentPartitionCount(this.engine));
    for (const { partitionId, sender, receiver } of this.#peers) {
      receiver.processedBefore(unprocessedPosition, at);
      sender.responsesProcessed(receiver.processedSequence);
      sender.transmit(at, send);
      if (receiver.restMs(at) > 0) continue;
      receiver.acknowledgementSent();
      send(
        emptyCommand(partitionId, {
          kind: 'acknowledgement',
          fromPartitionId: this.engine.environment.partitionId,
          sequence: receiver.processedSequence,
          responseSequence: sender.lastUnacknowledgedSequence,
        }),
      );
    }
  }

  /** Milliseconds until `transmit` has something to send; infinite while all is acknowledged in both directions. */
  restMs(at: Moment): number {
    let restMs = Infinity;
    for (const { sender, receiver } of this.#peers) {
      restMs = Math.min(restMs, sender.restMs(at), receiver.restMs(at));
    }
    return restMs;
  }

  /** A barrier behind all that has been sent until now. */
  barrier(): DeliveryBarrier {
    const endIndexes = new Map(this.#peers.map(({ partitionId, sender }) => [partitionId, sender.endIndex]));
    return (partitionId) =>
      (this.#peerOf(partitionId)?.sender.settledIndex ?? 0) >= (endIndexes.get(partitionId) ?? 0);
  }

  #addPeers(partitionCount: number): void {
    const { state, environment } = this.engine;
    while (this.#partitionCount < partitionCount) {
      const partitionId = (this.#partitionCount += 1);
      if (partitionId === environment.partitionId) continue;
      const start = { position: this.position, sequence: state.inbox.lastSequenceFrom(partitionId) };
      this.#peers.push({
        partitionId,
        sender: new OutboxSender(state, partitionId),
        receiver: new InboxReceiver(start),
      });
    }
  }

  #peerOf(partitionId: number): Peer | undefined {
    return this.#peers.find((peer) => peer.partitionId === partitionId);
  }
}

/**
 * Asks a partition for an acknowledgement, which names the last command that it has sent in return.
 * @param missingSequence of a command that has not arrived; it also asks for a retransmission
 */
export function probeTo(partitionId: number, fromPartitionId: number, missingSequence = 0): CommandRequest {
  return emptyCommand(partitionId, {
    kind: 'command',
    fromPartitionId,
    sequence: PROBE_SEQUENCE,
    previousSequence: missingSequence,
  });
}

/** The links carry nothing but commands, so acknowledgements and probes travel as commands without content. */
function emptyCommand(partitionId: number, delivery: Delivery): CommandRequest {
  return {
    partitionId,
    valueType: 'COMMAND_DISTRIBUTION',
    intent: 'ACKNOWLEDGE',
    key: NO_KEY,
    value: { partitionId, valueType: 'NULL_VAL', intent: 'UNKNOWN', commandValue: EMPTY_COMMAND_VALUE },
    authorizedTenants: [DEFAULT_TENANT_ID],
    delivery,
  } satisfies CommandRequest<'COMMAND_DISTRIBUTION'>;
}
