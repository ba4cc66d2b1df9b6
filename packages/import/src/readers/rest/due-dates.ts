/** The due dates that a user gives for the timers that searches do not show (spec 37 §2 C). */
import type { TimerOccurrence } from '@grevy/bpmn';
import { type Key, keyFromText, keyToText } from '@grevy/protocol';
import { UnreadableSource } from '../../records/record-source.js';

/** `none` says that the timer has fired for the last time. */
export type GivenDueDate = { readonly dueDateMs: number; readonly repetitions: number | undefined } | 'none';

const DATE_WITH_OFFSET = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;

export class DueDates {
  readonly #dates = new Map<string, GivenDueDate>();
  readonly #unused = new Set<string>();

  /**
   * Each line has the key of the waiting element instance or of the definition, the id of the timer event, a date or `none`, and
   * for a cycle the remaining repetitions.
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

  /** The lines that have named no timer. */
  get unused(): readonly string[] {
    return [...this.#unused];
  }

  /** @param repetitions for a line that has none */
  of(ownerKey: Key, eventId: string, repetitions: number): TimerOccurrence | 'none' | undefined {
    const given = this.#dates.get(timerName(ownerKey, eventId));
    this.#unused.delete(timerName(ownerKey, eventId));
    return typeof given === 'object' ? { ...given, repetitions: given.repetitions ?? repetitions } : given;
  }
}

/** As a line of the file begins. */
export function timerName(ownerKey: Key, eventId: string): string {
  return `${keyToText(ownerKey)},${eventId}`;
}
