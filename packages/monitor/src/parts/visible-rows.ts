/** Virtual scrolling for long lists: only the visible rows and a few around them are rendered. */
import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';

/** The number of extra rows above and below the visible ones. Browsers scroll before the page can render new rows. */
const ROWS_AROUND = 8;
/** The rendered range moves in steps of this many rows, so that a small scroll causes no render. */
const ROWS_PER_STEP = 4;

export interface VisibleRows {
  readonly first: number;
  /** The index after the last rendered row. */
  readonly end: number;
  /** The index after the last visible row. */
  readonly seenEnd: number;
}

/**
 * Returns the range of rows to render.
 * @param rowHeight the height of every row, in px
 */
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
    // Reading sizes forces a layout, so they are measured only after a resize and not while the user scrolls.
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
