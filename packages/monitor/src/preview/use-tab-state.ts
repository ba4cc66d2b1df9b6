/** Component state that is kept in `sessionStorage`, so that it survives switching files and reloading the page. */
import { useState } from 'preact/hooks';

/** Works like `useState`, but stores the value under a key. The key must not change while the component is mounted. */
export function useTabState<Value>(key: string, initial: Value): readonly [Value, (value: Value) => void] {
  const [value, setValue] = useState(() => {
    const stored = sessionStorage.getItem(key);
    return stored === null ? initial : (JSON.parse(stored) as Value);
  });
  const change = (changed: Value) => {
    setValue(changed);
    try {
      sessionStorage.setItem(key, JSON.stringify(changed));
    } catch {
      // The browser's storage is full, so the value is kept only until the component is unmounted.
    }
  };
  return [value, change];
}
