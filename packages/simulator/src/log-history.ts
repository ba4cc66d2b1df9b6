/**
 * Records the batches that brokers have read from one log and the outcomes of their appends, and checks that they are consistent.
 */
import type { AppendOutcome, FollowedBatch } from '@grevy/log';

interface ReadBatch {
  readonly hash: string;
  readonly epoch: number;
  readonly text: string;
}

export class LogHistory {
  readonly #batches = new Map<number, ReadBatch>();
  readonly #members = new Map<number, string>();
  readonly #outcomes = new Map<string, AppendOutcome>();
  #durable: string[] = [];

  get durableCount(): number {
    return this.#durable.length;
  }

  get fencedCount(): number {
    return this.#outcomes.size - this.#durable.length;
  }

  /** The number of leader epochs that the log has had. */
  get epochCount(): number {
    return this.#members.size;
  }

  /**
   * Records a batch that a broker has read.
   * @throws {Error} if another broker has read a different batch with this number, or an epoch has two leaders
   */
  read({ batchNumber, cursor, epoch, payload, leader }: FollowedBatch): void {
    const hash = Buffer.from(cursor.hash).toString('hex');
    const known = this.#batches.get(batchNumber);
    if (known !== undefined && known.hash !== hash) {
      throw new Error(`Two brokers have read different batches ${batchNumber}.`);
    }
    this.#batches.set(batchNumber, { hash, epoch, text: new TextDecoder().decode(payload) });
    if (leader === undefined) return;
    const member = this.#members.get(epoch) ?? leader.member;
    if (member !== leader.member) throw new Error(`Epoch ${epoch} has two leaders.`);
    this.#members.set(epoch, member);
  }

  settled(text: string, outcome: AppendOutcome): void {
    this.#outcomes.set(text, outcome);
    if (outcome === 'durable') this.#durable.push(text);
  }

  /**
   * Compares the reported outcomes of all appends with the whole log.
   * @throws {Error} if an append was lost or duplicated, or is in the log although it was fenced
   */
  check(): void {
    const places = new Map<string, number>();
    for (const [batchNumber, { text }] of this.#batches) {
      if (text === '') continue;
      if (places.has(text)) throw new Error(`Append ${text} is on the log twice.`);
      places.set(text, batchNumber);
    }
    for (const [text, outcome] of this.#outcomes) {
      const isThere = places.has(text);
      if (outcome === 'durable' && !isThere) throw new Error(`Append ${text} was confirmed and is lost.`);
      if (outcome === 'fenced' && isThere) throw new Error(`Append ${text} was fenced and is on the log.`);
    }
    const numbers = [...this.#batches.keys()];
    if (Math.max(0, ...numbers) !== numbers.length) throw new Error('Some batches were read by nobody.');
  }
}
