/** Keeps the rows of a list from jumping while its data changes. */
import type { ListedInstance } from '@grevy/api';
import { useRef, useState } from 'preact/hooks';

/**
 * Returns the rows of a list in a stable order. Rows that no longer match are removed, and new rows that sort last are appended.
 * New rows that belong elsewhere are only counted, and appear when `update` is called.
 */
export function useStableRows(query: string, rows: readonly ListedInstance[] | undefined) {
  const shown = useRef<{ readonly query: string; keys: readonly string[] }>({ query, keys: [] });
  const [, draw] = useState(0);
  if (shown.current.query !== query) shown.current = { query, keys: [] };
  const known = new Map((rows ?? []).map((row) => [row.processInstanceKey, row]));
  const latest = [...known.keys()];
  if (rows !== undefined) {
    const kept = shown.current.keys.filter((key) => known.has(key));
    const last = Math.max(-1, ...kept.slice(-1).map((key) => latest.indexOf(key)));
    // The set removes duplicates, because a change of sort values can put a row that is already shown among the appended rows.
    shown.current.keys = [...new Set([...kept, ...latest.slice(last + 1)])];
  }
  const { keys } = shown.current;
  return {
    rows: keys.flatMap((key) => known.get(key) ?? []),
    newCount: latest.length - keys.length,
    update: () => {
      shown.current.keys = latest;
      draw((count) => count + 1);
    },
  };
}
