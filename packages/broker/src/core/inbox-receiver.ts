/**
 * Receives the commands of one other partition exactly once, and in the order in which they were sent (ADR 106). Duplicates never
 * reach the log, so the engine and the exporters never see the effects of network faults.
 */
import type { CommandSequence } from '@grevy/protocol';
import { ACKNOWLEDGEMENT_DELAY_MS, DELIVERY_WINDOW_COMMANDS } from '../limits.js';
import { Fifo, type ReceivedCommand } from './command-queue.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

type SequencedCommand = ReceivedCommand & { readonly delivery: CommandSequence };

interface LoggedSequence {
  readonly position: number;
  readonly sequence: number;
}

export class InboxReceiver {
  /** The sequence number of the last command that is on the log or queued for it. */
  #acceptedSequence: number;
  #processedSequence = 0;
  /** Commands that have arrived out of order, keyed by the sequence number of their missing predecessor. */
  readonly #early = new Map<number, SequencedCommand>();
  readonly #unprocessed = new Fifo<LoggedSequence>();
  /** The delay before the next acknowledgement; undefined if there is nothing to acknowledge. */
  #acknowledgementDelay: Period | undefined;

  /**
   * Creates the receiver for the commands that one other partition sends.
   * @param start the sequence number of that partition's last command in this log, and a log position at or after that command
   */
  constructor(start: LoggedSequence) {
    this.#acceptedSequence = start.sequence;
    if (start.sequence > 0) this.#unprocessed.push(start);
  }

  get acceptedSequence(): number {
    return this.#acceptedSequence;
  }

  get processedSequence(): number {
    return this.#processedSequence;
  }

  /** Calls `accept` for the command if it is next in sequence, and then for any buffered commands that follow it. */
  receive(command: SequencedCommand, at: Moment, accept: (command: SequencedCommand) => void): void {
    const { sequence, previousSequence } = command.delivery;
    if (sequence <= this.#acceptedSequence) {
      // This command is a duplicate, so it is only acknowledged again. The sending partition has missed the first
      // acknowledgement, or has a new leader.
      this.#acknowledgeSoon(at);
    } else if (previousSequence > this.#acceptedSequence) {
      // This buffer holds commands that arrived out of order. A sender never has this many commands in flight. So a full buffer
      // must contain stale commands, from a sender that has since lost log records. Clearing the buffer is safe, because the
      // sender repeats every unacknowledged command.
      if (this.#early.size >= DELIVERY_WINDOW_COMMANDS) this.#early.clear();
      this.#early.set(previousSequence, command);
    } else {
      for (let next: SequencedCommand | undefined = command; next !== undefined; next = this.#takeEarly()) {
        this.#acceptedSequence = next.delivery.sequence;
        accept(next);
      }
    }
  }

  logged(command: LoggedSequence): void {
    this.#unprocessed.push(command);
  }

  /** Notes that all commands before the position have been processed, and schedules their acknowledgement. */
  processedBefore(position: number, at: Moment): void {
    for (
      let next = this.#unprocessed.first;
      next && next.position < position;
      next = this.#unprocessed.first
    ) {
      this.#unprocessed.shift();
      this.#processedSequence = next.sequence;
      this.#acknowledgeSoon(at);
    }
  }

  /** Milliseconds until an acknowledgement is due; infinite if none is. */
  restMs(at: Moment): number {
    return this.#acknowledgementDelay?.restMs(at) ?? Infinity;
  }

  acknowledgeNow(at: Moment): void {
    this.#acknowledgementDelay = new Period(0, at);
  }

  acknowledgementSent(): void {
    this.#acknowledgementDelay = undefined;
  }

  #acknowledgeSoon(at: Moment): void {
    this.#acknowledgementDelay ??= new Period(ACKNOWLEDGEMENT_DELAY_MS, at);
  }

  #takeEarly(): SequencedCommand | undefined {
    const next = this.#early.get(this.#acceptedSequence);
    this.#early.delete(this.#acceptedSequence);
    return next;
  }
}
