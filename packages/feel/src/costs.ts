/**
 * The cost that each kind of work charges to a budget (ADR 20). `bench/feel/budget.mjs` compares these prices with the real cost.
 */

/** The cost of each kind of work, in steps. All fractions are powers of two, so that sums are exact. */
export const STEPS = {
  evaluation: 1,
  node: 1 / 4,
  /** The cost of each scope or parameter that is searched for a name. */
  scope: 1 / 8,
  warning: 4,
  unaryTest: 4,
  comparison: 1 / 4,
  copiedItem: 1 / 16,
  copiedCharacter: 1 / 64,
  /** The cost per character of checking that a variable still has the same string, which is usually the same in memory too. */
  identicalCharacter: 1 / 1024,
  /** The cost per character of a text that is scanned in a JavaScript loop, or converted by native code. */
  scannedCharacter: 1 / 8,
  context: 2,
  entry: 2,
  /** The cost of parsing, formatting or hashing one value. */
  convertedValue: 3,
  /** The cost of one lookup in the state of the program that evaluates the expression. */
  storedValue: 16,
  /** The cost of creating, measuring or printing a decimal of ordinary length. */
  decimal: 3,
  double: 16,
  temporal: 12,
  /** The cost of one term in the series of a logarithm or an exponential. */
  seriesTerm: 3,
  regexStep: 1 / 2,
  regexSearch: 4,
  patternCharacter: 48,
  exception: 200,
  /** The cost of finding a time zone's offset changes in one year. */
  zoneYear: 5_000,
} as const;

/** The estimated memory of each kind of value in 64-bit V8, in bytes. */
export const BYTES = {
  item: 12,
  list: 192,
  character: 2,
  string: 32,
  context: 256,
  entry: 64,
  decimal: 128,
  temporal: 256,
} as const;
