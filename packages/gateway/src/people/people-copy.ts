/** A gateway's copy of the people stored on partition 1, and the requests that read and change them (ADR 302). */
import { type Bus, type CommandOutcome, type PersonValue, type Sender, VALUE_TYPES } from '@grevy/protocol';
import { IDENTITY_ENVELOPE } from '../identity/identity-envelope.js';
import { IDENTITY_REQUEST_TIMEOUT_MS } from '../limits.js';

export class PeopleCopy {
  /** The unexpired entries by username; undefined before the first response. The map is replaced and never mutated. */
  entries: ReadonlyMap<string, PersonValue> | undefined;
  readonly #stored = new Map<string, PersonValue>();
  #nextQuery = VALUE_TYPES.PEOPLE_QUERY.value.create({});
  #hasChanged = true;
  /** The earliest sign-in time among `entries`. */
  #oldestSignInMs = Infinity;

  constructor(private readonly bus: Pick<Bus, 'send'>) {}

  /** Whether some of the entries that partition 1 stores had passed their retention time at the last update. */
  get hasExpired(): boolean {
    return this.#stored.size > (this.entries?.size ?? 0);
  }

  /**
   * Fetches the changes from partition 1, and resolves to whether it responded. Only one update may run at a time.
   * @param expiredUntilMs entries whose last sign-in is at or before this time have expired
   */
  async update(expiredUntilMs: number): Promise<boolean> {
    if (!(await this.#fetch())) return false;
    if (this.#hasChanged || this.#oldestSignInMs <= expiredUntilMs) {
      const valid = [...this.#stored.values()].filter((entry) => retainedFrom(entry) > expiredUntilMs);
      this.entries = new Map(valid.map((entry) => [entry.username, entry]));
      this.#oldestSignInMs = valid.reduce((oldest, entry) => Math.min(oldest, retainedFrom(entry)), Infinity);
      this.#hasChanged = false;
    }
    return true;
  }

  send(
    intent: 'REMEMBER' | 'RETURN' | 'DELETE_EXPIRED',
    value: PersonValue,
    sender?: Sender,
  ): Promise<CommandOutcome> {
    return this.bus.send<'PERSON'>(
      { valueType: 'PERSON', intent, value, sender, ...IDENTITY_ENVELOPE },
      IDENTITY_REQUEST_TIMEOUT_MS,
    );
  }

  async #fetch(): Promise<boolean> {
    for (;;) {
      const outcome = await this.bus.send<'PEOPLE_QUERY'>(
        { valueType: 'PEOPLE_QUERY', intent: 'QUERY', value: this.#nextQuery, ...IDENTITY_ENVELOPE },
        IDENTITY_REQUEST_TIMEOUT_MS,
      );
      if (outcome.kind !== 'accepted' || outcome.record.valueType !== 'PEOPLE_QUERY') return false;
      const { generation, lastKey, entries, hasMore } = outcome.record.value;
      const isReplaced = generation !== this.#nextQuery.generation;
      if (isReplaced) this.#stored.clear();
      for (const entry of entries) this.#stored.set(entry.username, entry);
      this.#hasChanged ||= isReplaced || entries.length > 0;
      this.#nextQuery = { generation, lastKey, entries: [], hasMore: false };
      if (!hasMore) return true;
    }
  }
}

/**
 * Returns the time from which the retention period of a person's entry is counted, which is the last sign-in. For a person who is
 * marked as having left, it returns infinity, so that the mark never expires.
 */
function retainedFrom({ signedInAt, leftAt }: PersonValue): number {
  return leftAt > 0 ? Infinity : signedInAt;
}
