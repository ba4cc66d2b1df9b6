/** The text of a field whose applied value is kept in the URL. */
import { useLayoutEffect, useState } from 'preact/hooks';

/**
 * Returns the typed text, which follows the URL, for example after the Back button. It does so in a layout effect, because an
 * ordinary effect runs after the next paint, and would overwrite the keys that were pressed until then.
 */
export function useTyped(applied: string): readonly [string, (typed: string) => void] {
  const [typed, setTyped] = useState(applied);
  useLayoutEffect(() => setTyped((text) => (text.trim() === applied ? text : applied)), [applied]);
  return [typed, setTyped];
}
