/** The search box above a list. It searches when the user pauses typing. */
import { useEffect, useRef, useState } from 'preact/hooks';

const TYPING_PAUSE_MS = 250;

interface SearchLineProps {
  readonly label: string;
  readonly search: string;
  readonly onSearch: (search: string) => void;
}

export function SearchLine({ label, search, onSearch }: SearchLineProps) {
  const [typed, setTyped] = useState(search);
  // The timer calls the latest `onSearch`, because the user may choose a filter while the timer runs.
  const latest = useRef(onSearch);
  latest.current = onSearch;
  useEffect(() => setTyped(search), [search]);
  useEffect(() => {
    if (typed === search) return undefined;
    const timer = setTimeout(() => latest.current(typed), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <input
      id="search"
      role="searchbox"
      aria-label={label}
      placeholder={label}
      value={typed}
      onInput={({ currentTarget }) => setTyped(currentTarget.value)}
    />
  );
}
