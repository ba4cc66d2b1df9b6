/** The due dates that a user gives for the timers that searches do not show (spec 37 §2 C). */
import type { TimerOccurrence } from '@grevy/bpmn';
import { type Key, keyFromText, keyToText } from '@grevy/protocol';
import { UnreadableSource } from '../../records/record-source.js';

/** A due date that the user has given. `none` means that the timer will not fire again. */
export type GivenDueDate = { readonly dueDateMs: number; readonly repetitions: number | undefined } | 'none';

const DATE_WITH_OFFSET = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;

export class DueDates {
  readonly #dates = new Map<string, GivenDueDate>();
  readonly #unused = new Set<string>();

  /**
   * Parses a file of due dates. Each line has the key of the waiting element instance or definition, the id of the timer event, a
   * date or `none`, and for a cycle the remaining repetitions.
   * @throws UnreadableSource for any other line
   */
  constructor(text = '', fileName = '') {
    for (const [index, line] of text.split(/\r\n|\r|\n/).entries()) {
      if (/^\s*(#|$)/.test(line)) continue;
      const [keyText = '', eventId = '', date = '', repetitions, ...rest] = line
        .split(/[\s,;"]+/)
        .filter(Boolean);
      const key = keyFromText(keyText);
      const isDate = date === 'none' || (DATE_WITH_OFFSET.test(date) && !Number.isNaN(Date.parse(date)));
      if (
        key === undefined ||
        !isDate ||
        !/^(-1|[1-9]\d{0,8})$/.test(repetitions ?? '1') ||
        rest.length > 0
      ) {
        throw new UnreadableSource(
          `Line ${index + 1} of ${fileName} must be like "2251799813685260,reminder,2030-01-31T09:00:00+01:00", but is "${line}".`,
        );
      }
      const given = {
        dueDateMs: Date.parse(date),
        repetitions: repetitions === undefined ? undefined : Number(repetitions),
      };
      this.#dates.set(timerName(key, eventId), date === 'none' ? date : given);
      this.#unused.add(timerName(key, eventId));
    }
  }

  /** The timer names from the file that have matched no timer. */
  get unused(): readonly string[] {
    return [...this.#unused];
  }

  /**
   * Returns the due date that the user's file gives for a timer, if any.
   * @param repetitions is used if the timer's line in the file omits the repetitions
   */
  of(ownerKey: Key, eventId: string, repetitions: number): TimerOccurrence | 'none' | undefined {
    const given = this.#dates.get(timerName(ownerKey, eventId));
    this.#unused.delete(timerName(ownerKey, eventId));
    return typeof given === 'object' ? { ...given, repetitions: given.repetitions ?? repetitions } : given;
  }
}

/** Formats a timer's name as it appears at the start of a line in the file of due dates. */
export function timerName(ownerKey: Key, eventId: string): string {
  return `${keyToText(ownerKey)},${eventId}`;
}
