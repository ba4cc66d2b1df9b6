/** Joins equal changes that follow one another closely, such as the commands that one operation sends to many instances. */
import type { Key } from '@grevy/protocol';

/** The longest pause between two equal changes of one group. After a longer pause, a new group begins. */
const MAX_PAUSE_MS = 10_000;

export interface ChangeGroup {
  /** A text that is equal for all changes that belong in one group. */
  readonly likeness: string;
  /** The key that the newest change has in the audit log. */
  readonly key: Key;
  readonly processDefinitionId: string | null;
  readonly newestMs: number;
  readonly oldestMs: number;
  readonly count: number;
  readonly instanceKeys: readonly Key[];
}

interface GrowingGroup {
  readonly newest: ChangeGroup;
  oldestMs: number;
  count: number;
  readonly instanceKeys: Set<Key>;
}

export class ChangeGroups {
  readonly #groups: GrowingGroup[] = [];
  /**
   * For each kind of change (`likeness`), the group that the next change of that kind may join. Changes arrive from the newest to
   * the oldest, so that is the oldest group so far. Each kind needs its own entry, because a batch operation interleaves
   * different commands.
   */
  readonly #oldestByLikeness = new Map<string, GrowingGroup>();
  /** How many of the first groups are known to be complete. */
  #completeCount = 0;

  /** Adds a single change or a shard's group. They must be added from the newest to the oldest. */
  add(part: ChangeGroup): void {
    let group = this.#oldestByLikeness.get(part.likeness);
    if (group === undefined || !canReach(group, part.newestMs)) {
      group = { newest: part, oldestMs: part.oldestMs, count: 0, instanceKeys: new Set() };
      this.#groups.push(group);
      this.#oldestByLikeness.set(part.likeness, group);
    }
    group.count += part.count;
    group.oldestMs = Math.min(group.oldestMs, part.oldestMs);
    for (const key of part.instanceKeys) group.instanceKeys.add(key);
  }

  /**
   * Whether the first `count` groups are final. Changes are read from newest to oldest, so a group is final once a change at
   * `nextMs` is too old to join it.
   */
  hasComplete(count: number, nextMs: number): boolean {
    for (; this.#completeCount < count; this.#completeCount += 1) {
      const group = this.#groups[this.#completeCount];
      if (group === undefined || canReach(group, nextMs)) return false;
    }
    return true;
  }

  /** Returns the groups, the newest first. */
  all(): readonly ChangeGroup[] {
    return this.#groups.map(({ newest, oldestMs, count, instanceKeys }) => ({
      ...newest,
      oldestMs,
      count,
      instanceKeys: [...instanceKeys],
    }));
  }
}

/** Whether an equal change at `earlierMs` is close enough to the group's oldest change to join the group. */
export function canReach({ oldestMs }: Pick<ChangeGroup, 'oldestMs'>, earlierMs: number): boolean {
  return oldestMs - earlierMs <= MAX_PAUSE_MS;
}
