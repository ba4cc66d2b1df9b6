/** The hook by which a slow action finds out whether its user is still looking at the page or the dialog that began it. */
import { useLayoutEffect, useState } from 'preact/hooks';

/** Returns a function that tells whether the component is still mounted. */
export function useIsMounted(): () => boolean {
  const [state] = useState({ isMounted: true });
  useLayoutEffect(() => () => void (state.isMounted = false), []);
  return () => state.isMounted;
}
