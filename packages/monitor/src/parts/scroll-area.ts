/** Makes a scrollable area focusable with the keyboard, but only while its content overflows. */
import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

export function useScrollArea<Area extends HTMLElement>(): RefObject<Area | null> {
  const ref = useRef<Area>(null);
  // The effect runs after every render, because the content may have changed. It creates a new `ResizeObserver`, which checks for
  // overflow at once and after each resize.
  useEffect(() => focusableWhileScrolling(ref.current));
  return ref;
}

/** Keeps the area focusable for as long as its content overflows. Returns a function that stops observing it. */
export function focusableWhileScrolling(area: HTMLElement | null): (() => void) | undefined {
  if (area === null) return undefined;
  const observer = new ResizeObserver(() => {
    if (area.scrollHeight > area.clientHeight || area.scrollWidth > area.clientWidth) area.tabIndex = 0;
    else area.removeAttribute('tabindex');
  });
  observer.observe(area);
  return () => observer.disconnect();
}
