/** An observable value that lives outside of components. Any code may set it, and components re-render when it changes. */
import { useLayoutEffect, useState } from 'preact/hooks';

export class SharedValue<Value> {
  readonly #listeners = new Set<() => void>();
  #value: Value;

  constructor(value: Value) {
    this.#value = value;
  }

  get value(): Value {
    return this.#value;
  }

  set value(value: Value) {
    this.#value = value;
    for (const listener of this.#listeners) listener();
  }

  /** Adds a listener, and returns a function that removes it. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

/**
 * Returns the current value, and re-renders the component on each change, including a change that happens before the component
 * has subscribed.
 */
export function useSharedValue<Value>(shared: SharedValue<Value>): Value {
  const [value, setValue] = useState(shared.value);
  useLayoutEffect(() => {
    const take = () => setValue(shared.value);
    take();
    return shared.onChange(take);
  }, [shared]);
  return value;
}
