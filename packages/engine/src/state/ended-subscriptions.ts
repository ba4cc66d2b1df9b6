/**
 * Remembers recently ended message subscriptions, to detect when a repeated or delayed command opens one of them again (spec 12
 * §12.6). The opening of such a "doubted" subscription is acknowledged once more. The process instance's partition responds by
 * closing the subscription if it is obsolete.
 * The list is kept only in memory. If a restart loses an entry, the obsolete subscription stays open until its next message.
 */
import { partitionOfKey, type Key } from '@grevy/protocol';
import { MAX_CHECKS_OF_DOUBTED, MAX_REMEMBERED_SUBSCRIPTIONS } from '../limits.js';

export class EndedSubscriptions {
  /**
   * The recently ended subscriptions. When this set is full, it replaces `#endedBefore` and a new set begins. That limits the
   * memory without having to find and evict the oldest entry.
   */
  #ended = new Set<string>();
  #endedBefore: ReadonlySet<string> = new Set();
  /**
   * The message subscriptions that a late command may have opened after they had already ended. Each subscription's key is mapped
   * to the number of times that it will still be checked.
   */
  readonly #doubted = new Map<Key, number>();

  constructor(private readonly ownPartitionId: number) {}

  /** Records that a message subscription has ended. It does so only if the subscribing element is on another partition. */
  end(elementInstanceKey: Key, messageName: string): void {
    if (partitionOfKey(elementInstanceKey) !== this.ownPartitionId)
      this.endUnopened(elementInstanceKey, messageName);
  }

  /** Records that a subscription has ended, even though its opening may not have arrived yet. */
  endUnopened(elementInstanceKey: Key, messageName: string): void {
    if (this.#ended.size >= MAX_REMEMBERED_SUBSCRIPTIONS / 2) {
      this.#endedBefore = this.#ended;
      this.#ended = new Set();
    }
    this.#ended.add(textOf(elementInstanceKey, messageName));
  }

  /**
   * Records that a message subscription was opened. If its end has already been recorded, the opening may have arrived late. The
   * subscription is then marked as doubted, so that later checks find out whether it is obsolete.
   */
  open(subscriptionKey: Key, elementInstanceKey: Key, messageName: string): void {
    if (this.#ended.size === 0 && this.#endedBefore.size === 0) return;
    const text = textOf(elementInstanceKey, messageName);
    if (!this.#ended.has(text) && !this.#endedBefore.has(text)) return;
    if (this.#doubted.size >= MAX_REMEMBERED_SUBSCRIPTIONS) this.#doubted.clear();
    this.#doubted.set(subscriptionKey, MAX_CHECKS_OF_DOUBTED);
  }

  /**
   * Yields the keys of the waiting message subscriptions that a late command may have opened after they had already ended. For
   * each of them, the caller acknowledges the opening again. The process instance's partition then closes the subscription if it
   * is obsolete.
   */
  *doubted(isWaiting: (subscriptionKey: Key) => boolean): Generator<Key, void, undefined> {
    for (const [key, left] of this.#doubted) {
      if (left === 0 || !isWaiting(key)) {
        this.#doubted.delete(key);
        continue;
      }
      this.#doubted.set(key, left - 1);
      yield key;
    }
  }
}

function textOf(elementInstanceKey: Key, messageName: string): string {
  return `${elementInstanceKey} ${messageName}`;
}
