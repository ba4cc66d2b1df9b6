/** Returns the value of a key in a `Map` or `WeakMap`. If the key has none yet, its value is created and stored first. */
export function getOrCreate<Key, Value>(
  entries: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
  key: Key,
  create: () => NoInfer<Value>,
): Value {
  let value = entries.get(key);
  if (value === undefined) entries.set(key, (value = create()));
  return value;
}
