/** Joins the texts of items. A list may refer to one large value many times, so the limits are checked item by item. */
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
  // The memory that was charged for the parts is released. The caller is charged for the joined text if it keeps it.
  release(mark);
  return texts.join(separator);
}
