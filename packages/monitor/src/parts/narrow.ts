/** Detects the one-column layout that phones get. The breakpoint must match the one in `narrow.css`. */
export function isNarrow(): boolean {
  return matchMedia('(max-width: 760px)').matches;
}
