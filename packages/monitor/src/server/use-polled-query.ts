/** A polling variant of `useQuery`, for data that changes without a change notification, such as the leader of a partition. */
import { useEffect, useRef } from 'preact/hooks';
import { type Concerns, never, type QueryState, useQuery } from './use-query.js';

/** Works like `useQuery`, and also reloads at a fixed interval while the page is visible. */
export function usePolledQuery<Value>(
  query: string | undefined,
  ask: (signal: AbortSignal) => Promise<Value>,
  intervalMs: number,
  concerns: Concerns = never,
): QueryState<Value> {
  const isLoading = useRef(false);
  const load = (signal: AbortSignal) => {
    isLoading.current = true;
    return ask(signal).finally(() => (isLoading.current = false));
  };
  const state = useQuery(query, load, concerns);
  useEffect(() => {
    const timer = setInterval(() => {
      if (!isLoading.current && document.visibilityState === 'visible') state.reload();
    }, intervalMs);
    return () => clearInterval(timer);
  }, [intervalMs]);
  return state;
}
