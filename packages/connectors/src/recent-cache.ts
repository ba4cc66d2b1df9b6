/** A map of bounded size that drops the entry which was used least recently. */
import { BoundedMap } from '@grevy/runtime/bounded-map';

export class RecentCache<K, V> extends BoundedMap<K, V> {
  /** Returns the key's value. If there is none, it calls `create` and stores the result. */
  obtain(key: K, create: () => V): V {
    const value = this.get(key) ?? create();
    this.set(key, value);
    return value;
  }
}
