/** Builds the groups of `Map.groupBy` item by item. This package may not import the same function from `protocol`. */

export function append<Key, Item>(groups: Map<Key, Item[]>, key: Key, item: Item): void {
  const group = groups.get(key);
  if (group === undefined) groups.set(key, [item]);
  else group.push(item);
}
