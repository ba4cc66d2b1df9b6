/** Which rows of a long list are drawn: those in sight, and a few around them. */
import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';

/** Behind each end of what is in sight: browsers scroll ahead of the page. */
const ROWS_AROUND = 8;
/** A list that scrolls by less draws nothing new. */
const ROWS_PER_STEP = 4;

export interface VisibleRows {
  readonly first: number;
  /** Behind the last one. */
  readonly end: number;
  /** Behind the last one that can be seen now. */
  readonly seenEnd: number;
}

/** @param rowHeight in px, the same for all rows */
export function useVisibleRows(
  list: RefObject<HTMLElement | null>,
  count: number,
  rowHeight: number,
): VisibleRows {
  const [visible, setVisible] = useState<VisibleRows>(() => {
    const end = Math.min(count, 4 * ROWS_AROUND);
    return { first: 0, end, seenEnd: end };
  });
  useEffect(() => {
    const element = list.current;
    if (element === null) return undefined;
    let isScroller = false;
    let height = 0;
    const look = () => {
      // On a narrow screen the whole page scrolls, not the list.
      const hidden = isScroller ? element.scrollTop : Math.max(0, -element.getBoundingClientRect().top);
      const step = Math.floor(hidden / rowHeight / ROWS_PER_STEP) * ROWS_PER_STEP;
      const first = Math.max(0, step - ROWS_AROUND);
      const seenEnd = Math.min(count, step + Math.ceil(height / rowHeight) + ROWS_PER_STEP);
      const end = Math.min(count, seenEnd + ROWS_AROUND);
      setVisible((old) => (old.first === first && old.end === end ? old : { first, end, seenEnd }));
    };
    const measure = () => {
      isScroller = element.scrollHeight > element.clientHeight + 1;
      height = isScroller ? element.clientHeight : innerHeight;
      look();
    };
    // Only sizes need a layout, so they are not asked for while somebody scrolls.
    const sizes = new ResizeObserver(measure);
    sizes.observe(element);
    measure();
    document.addEventListener('scroll', look, { capture: true, passive: true });
    addEventListener('resize', measure);
    return () => {
      sizes.disconnect();
      document.removeEventListener('scroll', look, { capture: true });
      removeEventListener('resize', measure);
    };
  }, [count, rowHeight]);
  return visible;
}
