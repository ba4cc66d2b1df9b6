/**
 * Limits the entries of commands that have found nothing. Such a command needs no permission, and a command that names an entity
 * of another tenant looks the same, so any caller could otherwise fill the disk with entries. Periods are measured by the
 * timestamps of the records.
 */
import { omittedEntriesDescription } from '@grevy/protocol';
import { NOT_FOUND_ENTRIES_PER_ACTOR, NOT_FOUND_PERIOD_MS } from '../../limits.js';
import type { Tables } from '../../projection/tables.js';
import type { AuditRow } from './row.js';

interface Tally {
  count: number;
  /** The first entry beyond the limit. Its description is replaced with the number of omitted entries, including itself. */
  summary: AuditRow | undefined;
}

export class NotFoundLimit {
  #period = 0;
  readonly #byActor = new Map<number | null, Tally>();

  constructor(private readonly tables: Tables) {}

  /** Keeps the entry while its actor is within the limit, and otherwise only counts it in the summary entry. */
  apply(row: AuditRow): void {
    const tally = this.#tallyOf(row);
    tally.count += 1;
    const omitted = tally.count - NOT_FOUND_ENTRIES_PER_ACTOR;
    if (omitted <= 0) return;
    const { auditLog } = this.tables;
    if (tally.summary === undefined) tally.summary = row;
    else auditLog.remove(row.key);
    const description = omittedEntriesDescription(omitted, 'changes of unknown entities');
    auditLog.put(Object.assign(tally.summary, { description }));
  }

  #tallyOf({ actor, timestampMs }: AuditRow): Tally {
    const period = Math.floor(timestampMs / NOT_FOUND_PERIOD_MS);
    if (period !== this.#period) this.#byActor.clear();
    this.#period = period;
    const tally = this.#byActor.get(actor) ?? { count: 0, summary: undefined };
    this.#byActor.set(actor, tally);
    return tally;
  }
}
