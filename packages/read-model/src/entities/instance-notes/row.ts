/** The facts that the events of an instance need, and that no other table keeps. */

export interface InstanceNoteTables {
  readonly instanceNotes: InstanceNoteRow;
  readonly signalSenders: SignalSenderRow;
}

/** The numbers are stored. */
export const NoteKind = { JOB_TIMEOUT: 0, SIGNAL: 1, MODIFICATION: 2 } as const;

export interface InstanceNoteRow {
  readonly instance: number;
  readonly since: number;
  readonly kind: number;
  readonly notedMs: number;
  readonly definition: number;
  /** The element instance of the job, or the scope that has waited for the signal. */
  readonly elementInstance: number | null;
  /** The key of the job or of the signal. */
  readonly subject: number | null;
  /** The name of the worker or of the signal. */
  readonly name: string;
  /** A JSON list with the event that the signal has triggered, or with the elements that the modification has activated. */
  readonly elementIds: string;
}

/** Only the partition that was asked first knows the sender of a signal. */
export interface SignalSenderRow {
  readonly signal: number;
  readonly sentMs: number;
  /** As `messages/senders.ts` writes it. */
  readonly sender: string;
}
