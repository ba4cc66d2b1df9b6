/**
 * Sorts a short list with the same comparisons as Java, and so as Zeebe. They appear in the audit of a decision, and decide the
 * order of equal items under a function such as `a <= b`. Those of JavaScript's own sort change between versions of Node.js.
 */

/** From this length on, Java merges sorted parts. Such a list is left to JavaScript's sort. */
const MERGED_LENGTH = 32;

export function sortedAsInJava<Item>(
  list: readonly Item[],
  compare: (left: Item, right: Item) => number,
): Item[] {
  if (list.length < 2 || list.length >= MERGED_LENGTH) return list.toSorted(compare);
  const descendsAt = (index: number): boolean => compare(list[index] as Item, list[index - 1] as Item) < 0;
  // The items at the beginning that only ascend, or only descend, need no search.
  const descends = descendsAt(1);
  let end = 2;
  while (end < list.length && descendsAt(end) === descends) end++;
  const sorted = descends ? list.slice(0, end).reverse() : list.slice(0, end);
  for (const item of list.slice(end)) {
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compare(item, sorted[middle] as Item) < 0) high = middle;
      else low = middle + 1;
    }
    sorted.splice(low, 0, item);
  }
  return sorted;
}
