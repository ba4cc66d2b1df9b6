/** Loads the tree of an instance's element instances and flattens it into rows. Children follow directly after their parent. */
import type { HistoryEntry, HistoryPage } from '@grevy/api';
import { useEffect, useRef, useState } from 'preact/hooks';
import { get } from '../server/request.js';
import { ofInstance, useQuery } from '../server/use-query.js';

export interface HistoryRow {
  readonly entry: HistoryEntry;
  readonly depth: number;
  /** Set only for a joining gateway with waiting tokens: the key of the element instance that the first token came from. */
  readonly waitsAfterKey?: string;
}

export interface HistoryRows {
  readonly rows: readonly HistoryRow[];
  /** Whether the instance has more element instances than these rows. */
  readonly hasMore: boolean;
}

const PAGE = 10_000;
/** The number of rows in the first request. The rest of a longer history is loaded afterwards. */
const FIRST_ROWS = 500;
const MAX_ROWS = 30_000;

/** Returns the history rows of an instance, or undefined until the first rows have loaded. */
export function useHistoryRows(
  processInstanceKey: string,
  processDefinitionKey: string | undefined,
): HistoryRows | undefined {
  /** The key of the instance whose full history is requested, once its first rows have turned out to be incomplete. */
  const [wholeKey, setWholeKey] = useState<string>();
  const isWhole = wholeKey === processInstanceKey;
  const { value } = useQuery(
    `${processInstanceKey} ${isWhole}`,
    (signal) => historyRows(processInstanceKey, isWhole ? MAX_ROWS : FIRST_ROWS, signal),
    ofInstance(processInstanceKey, processDefinitionKey),
  );
  const isCut = !isWhole && value?.hasMore === true;
  useEffect(() => {
    if (isCut) setWholeKey(processInstanceKey);
  }, [isCut, processInstanceKey]);
  // The first rows stay on screen until the full history has loaded.
  const shown = useRef({ processInstanceKey, value });
  if (value !== undefined || shown.current.processInstanceKey !== processInstanceKey) {
    shown.current = { processInstanceKey, value: value && { ...value, hasMore: isWhole && value.hasMore } };
  }
  return shown.current.value;
}

/**
 * Loads the history page by page.
 * @param limit the maximum number of rows; the element instances that started first are kept
 */
async function historyRows(
  processInstanceKey: string,
  limit: number,
  signal: AbortSignal,
): Promise<HistoryRows> {
  const entries: HistoryEntry[] = [];
  let hasMore = true;
  while (hasMore && entries.length < limit) {
    const after = entries.at(-1)?.elementInstanceKey;
    const query = new URLSearchParams({
      limit: String(Math.min(PAGE, limit - entries.length)),
      ...(after !== undefined && { afterKey: after }),
    });
    const path = `/grevy/process-instances/${encodeURIComponent(processInstanceKey)}/history?${query.toString()}`;
    const page = await get<HistoryPage>(path, signal);
    entries.push(...page.entries);
    hasMore = page.hasMore;
  }
  return { rows: rowsOf(entries), hasMore };
}

function rowsOf(entries: readonly HistoryEntry[]): readonly HistoryRow[] {
  const inside = Map.groupBy(entries, ({ scopeKey }) => scopeKey);
  const rows: HistoryRow[] = [];
  const add = (scopeKey: string | null, depth: number): void => {
    for (const entry of inside.get(scopeKey) ?? []) {
      rows.push({ entry, depth });
      add(entry.elementInstanceKey, depth + 1);
    }
  };
  add(null, 0);
  return rows;
}
