/** A value outside of all components, which any code may set and components show. */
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

  /** @returns what takes it back */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

/** Draws the component anew with each change, also with one that comes before its first picture. */
export function useSharedValue<Value>(shared: SharedValue<Value>): Value {
  const [value, setValue] = useState(shared.value);
  useLayoutEffect(() => {
    const take = () => setValue(shared.value);
    take();
    return shared.onChange(take);
  }, [shared]);
  return value;
}
