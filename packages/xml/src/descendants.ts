/** Walks a tree without recursion. */
import type { XmlElement } from './document.js';

/** Yields the element and then all its descendants, in document order. */
export function* descendantsOf(element: XmlElement): Generator<XmlElement> {
  const pending = [element];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    yield next;
    const { children } = next;
    for (let i = children.length - 1; i >= 0; i--) {
      const child = children[i];
      if (child !== undefined) pending.push(child);
    }
  }
}
