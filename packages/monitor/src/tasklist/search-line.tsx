/** The search box above a list. It searches when the user pauses typing. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useTyped } from '../parts/use-typed.js';

const TYPING_PAUSE_MS = 250;

interface SearchLineProps {
  readonly label: string;
  readonly search: string;
  readonly onSearch: (search: string) => void;
}

export function SearchLine({ label, search, onSearch }: SearchLineProps) {
  const [typed, setTyped] = useTyped(search);
  // The timer calls the latest `onSearch`, because the user may choose a filter while the timer runs.
  const latest = useRef(onSearch);
  latest.current = onSearch;
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  useLayoutEffect(() => () => clearTimeout(timer.current), [search]);
  const onType = (text: string) => {
    setTyped(text);
    clearTimeout(timer.current);
    if (text !== search) timer.current = setTimeout(() => latest.current(text), TYPING_PAUSE_MS);
  };
  return (
    <input
      id="search"
      role="searchbox"
      aria-label={label}
      placeholder={label}
      value={typed}
      onInput={({ currentTarget }) => onType(currentTarget.value)}
    />
  );
}
