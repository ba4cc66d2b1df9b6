/** The sequence numbers and acknowledgements with which commands between partitions are delivered exactly once (ADR 106). */
import { BatchReader } from '../codec/batch-reader.js';
import { BatchWriter } from '../codec/batch-writer.js';
import type { Key } from '../key.js';

/** Records that an instance of one process definition has started an instance of another, through a message or a signal. */
export interface StartEdge {
  readonly from: Key;
  readonly to: Key;
}

/**
 * The chain of process starts that led to a command. It lets a cycle of starts that spans partitions share one loop budget (ADR
 * 266), and is never written to a log.
 */
export interface ChainTrace {
  readonly id: number;
  readonly finiteSteps: number;
  readonly repeatedSteps: number;
  readonly publishesMessages: boolean;
  readonly starts?: readonly StartEdge[];
}

/**
 * The sequence number of a command among the commands that one partition sends to another. The numbers ascend, but may have gaps.
 */
export interface CommandSequence {
  readonly kind: 'command';
  readonly fromPartitionId: number;
  readonly sequence: number;
  /**
   * The sequence number of the command that must be accepted before this command. It is 0 if the receiver has acknowledged all
   * earlier commands.
   */
  readonly previousSequence: number;
  /** The chain of process starts that led to the command. It is left out when the command is resent. */
  readonly chain?: ChainTrace | undefined;
}

/**
 * An acknowledgement, in which a receiving partition reports how far it has processed a sender's commands. It is never written to
 * a log.
 */
export interface DeliveryAcknowledgement {
  readonly kind: 'acknowledgement';
  readonly fromPartitionId: number;
  readonly sequence: number;
  /**
   * The sequence number of the last command that the acknowledging partition has sent back and that is itself not yet
   * acknowledged, or 0. No reply to the acknowledged commands has a higher number.
   */
  readonly responseSequence: number;
}

export type Delivery = CommandSequence | DeliveryAcknowledgement;

const KIND_IDS = { command: 0, acknowledgement: 1 } as const satisfies Record<Delivery['kind'], number>;

const writer = new BatchWriter();

export function encodeDelivery(delivery: Delivery): Uint8Array {
  writer.reset();
  writer.writeByte(KIND_IDS[delivery.kind]);
  writer.writeUnsigned(delivery.fromPartitionId);
  writer.writeUnsigned(delivery.sequence);
  writer.writeUnsigned(delivery.kind === 'command' ? delivery.previousSequence : delivery.responseSequence);
  if (delivery.kind === 'command' && delivery.chain !== undefined) {
    const { id, finiteSteps, repeatedSteps, publishesMessages, starts = [] } = delivery.chain;
    for (const each of [id, finiteSteps, repeatedSteps, Number(publishesMessages), starts.length])
      writer.writeUnsigned(each);
    for (const { from, to } of starts) {
      writer.writeKey(from);
      writer.writeKey(to);
    }
  }
  return writer.bytes().slice();
}

export function decodeDelivery(bytes: Uint8Array): Delivery {
  const reader = new BatchReader(bytes);
  const kindId = reader.readByte();
  const fromPartitionId = reader.readUnsigned();
  const sequence = reader.readUnsigned();
  return kindId === KIND_IDS.command
    ? {
        kind: 'command',
        fromPartitionId,
        sequence,
        previousSequence: reader.readUnsigned(),
        chain: readChain(reader),
      }
    : { kind: 'acknowledgement', fromPartitionId, sequence, responseSequence: reader.readUnsigned() };
}

function readChain(reader: BatchReader): ChainTrace | undefined {
  if (reader.atEnd) return undefined;
  return {
    id: reader.readUnsigned(),
    finiteSteps: reader.readUnsigned(),
    repeatedSteps: reader.readUnsigned(),
    publishesMessages: reader.readUnsigned() === 1,
    starts: Array.from({ length: reader.readUnsigned() }, () => ({
      from: reader.readKey(),
      to: reader.readKey(),
    })),
  };
}
