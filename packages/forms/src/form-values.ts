/** The values of a form's data, and how they are compared. */
import { FeelContext, FeelError, type FeelValue, isList, isNumber } from '@grevy/feel';
import type { FormBudget } from './form-budget.js';

/** A value of a form. It is undefined if the variable or property does not exist. */
export type Value = FeelValue | undefined;

/**
 * Stands for a value that is hidden from the user. It equals only itself and no expression can read it, so a user cannot find out
 * the value by submitting guesses to the form's validation.
 */
export class Masked extends FeelError {
  /**
   * Creates the stand-in for a masked value.
   * @param pointer the JSON Pointer to the value in the variables
   * @param secret the real value, which is given only on the server
   */
  constructor(
    readonly pointer: string,
    readonly secret?: Value,
  ) {
    super('masked');
  }
}

/**
 * A property of a masked object. A form field cannot change it, because the user cannot see the value that the input would
 * overwrite.
 */
export class MaskedPart extends Masked {}

/** Stands for the result of an expression that cannot be evaluated because it reads a masked value. */
export const UNKNOWN = new Masked('');

/** Returns a key that is the same for equal values, regardless of the order of their properties. */
export function contentKey(value: Value, budget: FormBudget): string {
  const keyOf = (part: Value): string => contentKey(part, budget);
  let key: string;
  if (value === undefined) key = typeof value;
  else if (value instanceof Masked) key = `masked ${JSON.stringify(value.pointer)}`;
  else if (isList(value)) key = `[${value.map(keyOf).join()}]`;
  else if (value instanceof FeelContext) key = `{${[...value.entries()].map(keyOf).sort().join()}}`;
  else key = isNumber(value) ? String(value) : JSON.stringify(value);
  budget.spend('character', key.length);
  return key;
}

export function areEqual(one: Value, other: Value, budget: FormBudget): boolean {
  return one === other || contentKey(one, budget) === contentKey(other, budget);
}

/** Returns a property of an object or an item of a list, since a field's key may contain an index, as in `lines.0.text`. */
export function childOf(value: Value, name: string): Value {
  if (value instanceof Masked) {
    const secret = value.secret === undefined ? undefined : (childOf(value.secret, name) ?? null);
    return new MaskedPart(value.pointer, secret);
  }
  return value instanceof FeelContext
    ? value.get(name)
    : isIndex(name)
      ? itemsOf(value)?.[Number(name)]
      : undefined;
}

export function namesOf(value: Value): readonly string[] {
  return value instanceof FeelContext ? value.keys() : Object.keys(itemsOf(value) ?? []);
}

export function itemsOf(value: Value): readonly FeelValue[] | undefined {
  return value !== undefined && isList(value) ? value : undefined;
}

export function isIndex(name: string): boolean {
  return /^\d+$/.test(name);
}

export function isEmpty(value: Value): boolean {
  return value === undefined || value === null || value === '' || itemsOf(value)?.length === 0;
}

/** A context whose entries are looked up when they are read. */
export class LazyContext extends FeelContext {
  constructor(
    override readonly get: (name: string) => Value,
    override readonly keys: () => readonly string[],
  ) {
    super('itself');
  }

  override get size(): number {
    return this.keys().length;
  }
}
