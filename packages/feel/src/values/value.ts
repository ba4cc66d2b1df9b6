/**
 * The values of FEEL. Null, booleans and strings are JavaScript values, and lists are immutable arrays. Contexts, functions and
 * ranges contain other values, so their types are defined together here.
 */
import type { EvaluationState } from '../evaluation.js';
import { Decimal } from '../numbers/decimal.js';
import type { FeelNumber } from '../numbers/number.js';
import type { Temporal } from '../temporal/temporal.js';
import type { FeelError } from './error.js';
import { listingOrder } from './listing-order.js';

export type FeelList = readonly FeelValue[];

export type FeelValue =
  | null
  | boolean
  | string
  | FeelNumber
  | FeelList
  | FeelContext
  | Temporal
  | FeelFunction
  | FeelRange
  | FeelError;

/**
 * How the function `list contains` compares a context. A context from a literal or a variable equals only itself, while a context
 * that a built-in function has made is compared by content. The operator `=` always compares by content.
 */
export type ContextIdentity = 'itself' | 'content';

/** The JSON text of a context, and the nesting depth of its objects and arrays. */
export interface JsonSource {
  readonly text: string;
  readonly nesting: number;
}

export abstract class FeelContext {
  constructor(readonly identity: ContextIdentity) {}

  /** The entry's value; undefined if there is none with this key. */
  abstract get(key: string): FeelValue | undefined;

  abstract get size(): number;

  abstract keys(): readonly string[];

  /** Returns whether an entry comes unchanged from a variable, as opposed to being computed by the expression. */
  isVariable(_key: string): boolean {
    return false;
  }

  /** The JSON text that this context was read from, if it is an unchanged part of a variable. */
  get source(): JsonSource | undefined {
    return undefined;
  }

  /**
   * Returns the functions that an expression can call by this name in this context, although they are not among the context's
   * entries.
   */
  functions(_name: string): readonly FeelFunction[] {
    return [];
  }

  *entries(): Iterable<readonly [string, FeelValue]> {
    for (const key of this.keys()) yield [key, this.get(key) ?? null];
  }

  /** Yields the context's entries in the order in which they are printed, such as in an error message. */
  *listedEntries(): Iterable<readonly [string, FeelValue]> {
    for (const key of listingOrder(this.keys())) yield [key, this.get(key) ?? null];
  }
}

/** A function as a value. It may be defined in FEEL, built in, or provided by the host. */
export interface FeelFunctionDefinition {
  readonly parameters: readonly string[];
  /** The last parameter takes all further arguments of a positional call as one list. */
  readonly varArgs?: boolean;
  /**
   * Calls the function with exactly one argument per parameter. A returned FeelError becomes null with a warning. The function
   * may also throw an error from failures.ts to fail the whole expression.
   */
  readonly invoke: (args: readonly FeelValue[], state: EvaluationState) => FeelValue;
}

export class FeelFunction implements FeelFunctionDefinition {
  readonly parameters: readonly string[];
  readonly varArgs: boolean;
  readonly invoke: (args: readonly FeelValue[], state: EvaluationState) => FeelValue;

  constructor(definition: FeelFunctionDefinition) {
    this.parameters = definition.parameters;
    this.varArgs = definition.varArgs ?? false;
    this.invoke = definition.invoke;
  }
}

export interface RangeBound {
  readonly value: FeelValue;
  readonly closed: boolean;
}

/** A range of comparable values. It exists as a value only when it is passed to a function. */
export class FeelRange {
  constructor(
    readonly start: RangeBound,
    readonly end: RangeBound,
  ) {}
}

export function isList(value: FeelValue | undefined): value is FeelList {
  return Array.isArray(value);
}

export function isNumber(value: FeelValue | undefined): value is FeelNumber {
  return typeof value === 'number' || value instanceof Decimal;
}
