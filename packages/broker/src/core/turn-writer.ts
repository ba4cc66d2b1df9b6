/**
 * Encodes the records that a leader produces in one processing turn into a log batch. A long value is stored only once, and
 * repetitions refer to it.
 */
import { scopeOfVariable, type Engine } from '@grevy/engine';
import { BatchWriter, encodeRecord, JobVariableWriter, type AnyRecord } from '@grevy/protocol';
import { KEPT_WRITER_BYTES, TURN_BYTES, TURN_WHOLE_BYTES } from '../limits.js';

export class TurnWriter {
  readonly #jobVariables: JobVariableWriter;
  /** The writer is reused for all turns, so that its buffer does not have to grow again each time. */
  #batch = new BatchWriter();
  #omittedBefore = 0;

  constructor(engine: Engine) {
    this.#jobVariables = new JobVariableWriter((scopeKey, name) =>
      scopeOfVariable(engine.state, scopeKey, name),
    );
  }

  get isFull(): boolean {
    const { length, sharedBytes } = this.#batch;
    const omittedLength = this.#jobVariables.omittedLength - this.#omittedBefore;
    return length >= TURN_BYTES || length + sharedBytes + omittedLength >= TURN_WHOLE_BYTES;
  }

  /** Whether the next turn may add its records to the current batch, which is the case if the batch is neither empty nor full. */
  get canContinue(): boolean {
    return this.#batch.length > 0 && !this.isFull;
  }

  begin(): void {
    this.#omittedBefore = this.#jobVariables.omittedLength;
    this.#batch.reset(true);
  }

  append(record: AnyRecord, attachment: Uint8Array | undefined): void {
    encodeRecord(this.#batch, this.#jobVariables.toStored(record), attachment);
  }

  /** Returns a copy of the batch's bytes. */
  end(): Uint8Array {
    const payload = this.#batch.bytes().slice();
    // The memory that one large batch needed is not kept forever.
    if (payload.length > KEPT_WRITER_BYTES) this.#batch = new BatchWriter();
    return payload;
  }
}
