/** A map that forgets the entry that was set longest ago when it is full. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  constructor(private readonly maxSize: number) {
    super();
  }

  override set(key: Key, value: Value): this {
    this.delete(key);
    const [oldest] = this.keys();
    if (oldest !== undefined && this.size >= this.maxSize) this.delete(oldest);
    return super.set(key, value);
  }
}
