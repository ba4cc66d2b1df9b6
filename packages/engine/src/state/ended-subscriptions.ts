/**
 * Remembers recently ended message subscriptions, to detect one that is opened after its end by a repeated or delayed command
 * (spec 12 §12.6). Such a subscription is "doubted": its opening is acknowledged again, and the process instance's partition
 * closes it if it is obsolete. The list is kept only in memory. If a restart loses an entry, the obsolete subscription stays open
 * until its next message.
 */
import { partitionOfKey, type Key } from '@grevy/protocol';
import { MAX_CHECKS_OF_DOUBTED, MAX_REMEMBERED_SUBSCRIPTIONS } from '../limits.js';

export class EndedSubscriptions {
  /**
   * The ended subscriptions are kept in two generations, because evicting single entries would require a search for the oldest.
   */
  #ended = new Set<string>();
  #endedBefore: ReadonlySet<string> = new Set();
  /**
   * A subscription is doubted if it may have been opened after its end. This maps the key of each such subscription to the number
   * of checks that remain for it.
   */
  readonly #doubted = new Map<Key, number>();

  constructor(private readonly ownPartitionId: number) {}

  /** Records that a subscription has ended, if its element is on another partition. */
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
   * Records that a subscription was opened. If its end was recorded before this opening, it is marked as doubted, so that later
   * checks find out whether it is obsolete.
   */
  open(subscriptionKey: Key, elementInstanceKey: Key, messageName: string): void {
    if (this.#ended.size === 0 && this.#endedBefore.size === 0) return;
    const text = textOf(elementInstanceKey, messageName);
    if (!this.#ended.has(text) && !this.#endedBefore.has(text)) return;
    if (this.#doubted.size >= MAX_REMEMBERED_SUBSCRIPTIONS) this.#doubted.clear();
    this.#doubted.set(subscriptionKey, MAX_CHECKS_OF_DOUBTED);
  }

  /**
   * Yields the keys of the subscriptions that may have been opened after their end, and that satisfy `isWaiting`. The caller
   * acknowledges each opening again, so that the process instance's partition closes the subscription if it is obsolete.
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
