/**
 * Sends the outbox to one other partition, in order, and retransmits what that partition does not acknowledge (ADR 106).
 *
 * An entry goes through three stages, each marked by an index into the queue:
 *  1. sent: it is on its way;
 *  2. acknowledged: the receiver has processed it, so it is not sent again;
 *  3. settled: this partition has processed the response too, so the entry may leave the outbox.
 *
 * None of this is stored. A new leader sends all that the outbox has, and the receiver drops the duplicates.
 */
import { bytesOfEntry, type Chain, commandOfEntry, type EngineState } from '@grevy/engine';
import { DEFAULT_TENANT_ID, type CommandRequest, type DeliveryAcknowledgement } from '@grevy/protocol';
import { backoffMs } from '@grevy/protocol/backoff';
import {
  DELIVERY_WINDOW_BYTES,
  DELIVERY_WINDOW_COMMANDS,
  MAX_RETRANSMISSION_TIMEOUT_MS,
  RETRANSMISSION_TIMEOUT_MS,
} from '../limits.js';
import { Fifo } from './command-queue.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

/**
 * Says when outbox entries may be removed. The entries before `index` may be removed once this partition has processed the
 * receiver's responses up to the sequence number `responseSequence`.
 */
interface AwaitedResponses {
  readonly index: number;
  readonly responseSequence: number;
}

const AUTHORIZED_TENANTS: readonly string[] = [DEFAULT_TENANT_ID];

export class OutboxSender {
  #sentIndex: number;
  #acknowledgedIndex: number;
  #settledIndex: number;
  /**
   * For each outbox entry that has not been sent yet, the chain of commands that produced it. The last item belongs to the entry
   * just before `#tracedIndex`.
   */
  readonly #chains = new Fifo<Chain>();
  #tracedIndex: number;
  #bytesInFlight = 0;
  /**
   * Acknowledged entries may leave the outbox only after this partition has processed the receiver's responses to them. This list
   * has the responses that are still awaited, in at most two groups. Newer responses replace only the second group, so that the
   * first group is eventually finished even under a steady load.
   */
  #awaited: AwaitedResponses[] = [];
  /** How often in a row the timeout has passed without an acknowledgement. */
  #timeouts = 0;
  /** The retransmission timeout, which runs only while commands are in flight. */
  #timeout: Period | undefined;

  constructor(
    private readonly state: EngineState,
    private readonly receiverId: number,
  ) {
    const { firstIndex, endIndex } = state.outbox.queueOf(receiverId);
    this.#tracedIndex = endIndex;
    this.#sentIndex = this.#acknowledgedIndex = this.#settledIndex = firstIndex;
  }

  get endIndex(): number {
    return this.state.outbox.queueOf(this.receiverId).endIndex;
  }

  get settledIndex(): number {
    return this.#settledIndex;
  }

  /** The sequence number of the last command in the outbox, or 0 if the receiver has acknowledged all commands. */
  get lastUnacknowledgedSequence(): number {
    const { endIndex, lastSequence } = this.state.outbox.queueOf(this.receiverId);
    return this.#acknowledgedIndex < endIndex ? lastSequence : 0;
  }

  /** Milliseconds until `transmit` has something to send; infinite while everything is acknowledged. */
  restMs(at: Moment): number {
    if (this.#canSend) return 0;
    return this.#inFlight > 0 ? (this.#timeout?.restMs(at) ?? 0) : Infinity;
  }

  /** Notes that the outbox entries which the last batch has added come from the given chain of follow-up commands. */
  trace(chain: Chain): void {
    for (const { endIndex } = this; this.#tracedIndex < endIndex; this.#tracedIndex += 1)
      this.#chains.push(chain);
  }

  /** Sends as many commands as fit into the window. After a timeout, it starts again at the first unacknowledged command. */
  transmit(at: Moment, send: (command: CommandRequest) => void): void {
    if (this.#inFlight > 0 && this.#timeout?.restMs(at) === 0) {
      this.#rewind();
      this.#timeouts += 1;
    }
    if (this.#inFlight === 0 && this.#canSend)
      this.#timeout = new Period(
        backoffMs(this.#timeouts, RETRANSMISSION_TIMEOUT_MS, MAX_RETRANSMISSION_TIMEOUT_MS),
        at,
      );
    while (this.#canSend) send(this.#next());
  }

  /** Makes the next `transmit` send all unacknowledged commands again, to a receiver that is known to be reachable. */
  retransmit(): void {
    this.#rewind();
    this.#timeouts = 0;
  }

  #rewind(): void {
    this.#sentIndex = this.#acknowledgedIndex;
    this.#bytesInFlight = 0;
  }

  acknowledged({ sequence, responseSequence }: DeliveryAcknowledgement, at: Moment): void {
    const before = this.#acknowledgedIndex;
    for (const { endIndex } = this; this.#acknowledgedIndex < endIndex; this.#acknowledgedIndex += 1) {
      const entry = this.state.outbox.entryAt(this.receiverId, this.#acknowledgedIndex);
      if (entry.sequence > sequence) break;
      if (this.#inFlight > 0) this.#bytesInFlight -= bytesOfEntry(entry);
    }
    if (this.#acknowledgedIndex === before) return;
    this.#sentIndex = Math.max(this.#sentIndex, this.#acknowledgedIndex);
    this.#timeouts = 0;
    this.#timeout = new Period(RETRANSMISSION_TIMEOUT_MS, at);
    this.#awaited = [...this.#awaited.slice(0, 1), { index: this.#acknowledgedIndex, responseSequence }];
  }

  /**
   * Notes that this partition has processed the other partition's responses up to this sequence number. The outbox entries that
   * waited for those responses may then be removed.
   */
  responsesProcessed(sequence: number): void {
    const met = this.#awaited.findLast(({ responseSequence }) => responseSequence <= sequence);
    if (met === undefined) return;
    this.#settledIndex = met.index;
    this.#awaited = this.#awaited.filter(({ index }) => index > met.index);
  }

  get #inFlight(): number {
    return this.#sentIndex - this.#acknowledgedIndex;
  }

  get #canSend(): boolean {
    return (
      this.#inFlight < DELIVERY_WINDOW_COMMANDS &&
      this.#bytesInFlight < DELIVERY_WINDOW_BYTES &&
      this.#sentIndex < this.endIndex
    );
  }

  #next(): CommandRequest {
    const { outbox, partitionId: fromPartitionId } = this.state;
    const entry = outbox.entryAt(this.receiverId, this.#sentIndex);
    const previousSequence =
      this.#inFlight === 0 ? 0 : outbox.entryAt(this.receiverId, this.#sentIndex - 1).sequence;
    const isTraced = this.#sentIndex >= this.#tracedIndex - this.#chains.length;
    const chain = isTraced ? this.#chains.shift()?.trace : undefined;
    this.#sentIndex += 1;
    this.#bytesInFlight += bytesOfEntry(entry);
    return {
      ...commandOfEntry(entry),
      partitionId: this.receiverId,
      authorizedTenants: AUTHORIZED_TENANTS,
      delivery: { kind: 'command', fromPartitionId, sequence: entry.sequence, previousSequence, chain },
    };
  }
}
