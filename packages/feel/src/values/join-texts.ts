/**
 * Converts items to texts and joins them. The length and memory limits are checked after each item, because a small list may
 * refer to one large value many times.
 */
import { STEPS } from '../costs.js';
import { LimitExceeded } from '../failures.js';
import { MAX_STRING_LENGTH } from '../limits.js';
import { chargeString, heldBytes, release, spend } from '../meter.js';

export function joinTexts<Item>(
  items: Iterable<Item>,
  textOf: (item: Item) => string,
  separator = ', ',
): string {
  const mark = heldBytes();
  const texts: string[] = [];
  let length = 0;
  spend(STEPS.convertedValue);
  for (const item of items) {
    const text = textOf(item);
    length += text.length + separator.length;
    if (length > MAX_STRING_LENGTH)
      throw new LimitExceeded(`A text would be longer than ${MAX_STRING_LENGTH} characters`);
    spend(STEPS.convertedValue);
    chargeString(text.length + separator.length);
    texts.push(text);
  }
  // Release the memory budget that the separate texts have used. The caller accounts for the joined text if it keeps it.
  release(mark);
  return texts.join(separator);
}
