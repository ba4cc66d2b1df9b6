/** A cache of the display names of users and groups. The names that one render asks for are fetched together. */
import type { NamesRequest, StoredNames } from '@grevy/api';

export type PersonType = 'USER' | 'GROUP';

/** The most IDs that the server takes in one request. */
const MAX_IDS = 200;
/** How long a name is cached. Names expire, because the server sends no event when somebody is renamed. */
const MAX_AGE_MS = 300_000;
const RETRY_MS = 10_000;

interface Entry {
  readonly type: PersonType;
  readonly id: string;
  name: string;
  validUntilMs: number;
}

export class NameCache {
  readonly #entries = new Map<string, Entry>();
  #wanted: Entry[] = [];

  constructor(
    private readonly fetchNames: (request: NamesRequest) => Promise<StoredNames>,
    private readonly onChange: () => void,
  ) {}

  /** Returns the display name, and fetches it if necessary. Returns the ID while the name is loading, or if there is none. */
  nameOf(type: PersonType, id: string): string {
    const entry = this.#entries.get(`${type} ${id}`) ?? { type, id, name: id, validUntilMs: 0 };
    if (entry.validUntilMs <= Date.now()) {
      entry.validUntilMs = Infinity;
      this.#entries.set(`${type} ${id}`, entry);
      if (this.#wanted.push(entry) === 1) setTimeout(() => this.#fetchWanted());
    }
    return entry.name;
  }

  #fetchWanted(): void {
    while (this.#wanted.length > 0) void this.#fetch(this.#wanted.splice(0, MAX_IDS));
  }

  async #fetch(entries: readonly Entry[]): Promise<void> {
    const idsOf = (wanted: PersonType) => entries.filter(({ type }) => type === wanted).map(({ id }) => id);
    try {
      const { users, groups } = await this.fetchNames({ usernames: idsOf('USER'), groupIds: idsOf('GROUP') });
      for (const entry of entries) {
        const stored = (entry.type === 'USER' ? users : groups).find(({ id }) => id === entry.id);
        entry.name = stored?.name ?? entry.id;
        entry.validUntilMs = Date.now() + MAX_AGE_MS;
      }
      this.onChange();
    } catch {
      // After a failure, the page keeps showing the IDs, and the names are requested again later.
      for (const entry of entries) entry.validUntilMs = Date.now() + RETRY_MS;
    }
  }
}
