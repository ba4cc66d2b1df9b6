/** State that lasts as long as the browser's tab, so that neither another file nor a reload loses it. */
import { useState } from 'preact/hooks';

/** The key must not change while the component is on the page. */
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
      // The storage is full, so the value lasts only while the file is shown.
    }
  };
  return [value, change];
}
