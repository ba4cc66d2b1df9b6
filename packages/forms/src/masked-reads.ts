/** Stops an expression when it reads a masked value. The other properties of the same object can be read. */
import { FeelContext, type FeelValue, isList, type Lookup } from '@grevy/feel';
import { LazyContext, Masked, type Value } from './form-values.js';

export class MaskedRead extends Error {}

export class GuardedContext extends LazyContext {
  constructor(readonly unguarded: FeelContext) {
    super(
      guardedLookup((name) => unguarded.get(name)),
      () => unguarded.keys(),
    );
  }
}

/** Wraps a lookup so that reading a masked value throws `MaskedRead`, also inside the objects that the lookup returns. */
export function guardedLookup(lookup: Lookup): Lookup {
  return (name): Value => {
    const value = lookup(name);
    return value === undefined ? value : guarded(value);
  };
}

/**
 * Caches the result of `guarded` for each list and context. Without the cache, each row of a dynamic list could copy the same
 * long list again.
 */
const GUARDED = new WeakMap<object, FeelValue>();

function guarded(value: FeelValue): FeelValue {
  if (value instanceof Masked) throw new MaskedRead();
  if (!isList(value) && !(value instanceof FeelContext)) return value;
  const result = GUARDED.get(value) ?? (isList(value) ? value.map(guarded) : new GuardedContext(value));
  GUARDED.set(value, result);
  return result;
}
