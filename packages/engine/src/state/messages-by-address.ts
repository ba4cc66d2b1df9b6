/**
 * An index that finds the next message for a process, without scanning the messages that it has received or that have expired
 * (spec 12 §12.3.3).
 */
import type { MessageValue } from '@grevy/protocol';
import { MAX_PASSED_PLACES } from '../limits.js';
import type { BufferedMessage } from './buffered-message.js';
import { GroupHeadsIndex, type GroupPlace } from './table/group-heads-index.js';

/**
 * A cache entry that lets searches skip expired messages: in one subgroup of the index, all messages with a key below `beforeKey`
 * had expired at the time `now`.
 */
interface Passed {
  readonly beforeKey: number;
  readonly now: number;
}

/** The group of a message in one index; undefined if the index leaves the message out. */
type GroupOf = (message: MessageValue) => string | undefined;

/**
 * An index of buffered messages. It groups them by a key such as their name and correlation key, and subdivides each group by the
 * set of processes that have received the message. Each subgroup is sorted oldest first.
 */
export class MessagesByAddress extends GroupHeadsIndex<BufferedMessage> {
  /**
   * Caches how far the search has already skipped expired messages. For each subgroup of the index, it has the message key below
   * which all messages have expired. This avoids scanning them again while they await removal.
   */
  readonly #passed = new Map<string, Passed>();

  readonly #groupOf: GroupOf;

  constructor(groupOf: GroupOf) {
    super((message, key) => placeOf(groupOf, message, key));
    this.#groupOf = groupOf;
  }

  /**
   * Returns the key of the oldest message that has not expired and passes `isWanted`. It searches only the index subgroup that
   * contains `message`, and only keys up to `youngerKey`.
   */
  firstAlive(
    message: BufferedMessage,
    now: number,
    youngerKey: number | undefined,
    deadlineOf: (key: number) => number,
    isWanted: (key: number) => boolean,
  ): number | undefined {
    const { group = '', subgroup = '' } = placeOf(this.#groupOf, message, 0) ?? {};
    const place = textOf({ group, subgroup });
    const passed = this.#passed.get(place);
    const fromKey = passed !== undefined && passed.now <= now ? passed.beforeKey : 0;
    let expiredKey: number | undefined;
    let aliveKey: number | undefined;
    let hasSkipped = false;
    for (const key of this.keysOf(group, subgroup, fromKey)) {
      if (youngerKey !== undefined && key > youngerKey) break;
      if (deadlineOf(key) <= now) {
        if (!hasSkipped) expiredKey = key;
      } else if (isWanted(key)) {
        aliveKey = key;
        break;
      } else {
        hasSkipped = true;
      }
    }
    if (expiredKey !== undefined) {
      if (this.#passed.size >= MAX_PASSED_PLACES) this.#passed.clear();
      this.#passed.set(place, { beforeKey: expiredKey + 1, now });
    }
    return aliveKey;
  }

  /**
   * Returns the keys of the messages in the same index subgroup as `message`. They share its group key, such as name and
   * correlation key, and the same processes have received them.
   */
  keysBeside(message: BufferedMessage): readonly number[] {
    const place = placeOf(this.#groupOf, message, 0);
    return place === undefined ? [] : [...this.keysOf(place.group, place.subgroup, 0)];
  }

  /**
   * Adds a message to the index. If the message lies in the range that is cached as expired for its subgroup, that cache entry is
   * dropped.
   */
  override added(key: number, message: BufferedMessage): void {
    super.added(key, message);
    const added = this.#passed.size === 0 ? undefined : placeOf(this.#groupOf, message, key);
    if (added === undefined) return;
    const place = textOf(added);
    const passed = this.#passed.get(place);
    if (passed !== undefined && key < passed.beforeKey) this.#passed.delete(place);
  }
}

function placeOf(
  groupOf: GroupOf,
  { value, correlatedProcessIds }: BufferedMessage,
  key: number,
): GroupPlace | undefined {
  const group = groupOf(value);
  if (group === undefined) return undefined;
  const subgroup =
    correlatedProcessIds.length < 2
      ? (correlatedProcessIds[0] ?? '')
      : [...correlatedProcessIds].sort().join('\u0000');
  return { group, subgroup, order: key };
}

function textOf({ group, subgroup }: Pick<GroupPlace, 'group' | 'subgroup'>): string {
  return `${group}\u0000${group.length}\u0000${subgroup}`;
}
