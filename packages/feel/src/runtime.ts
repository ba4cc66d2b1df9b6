/** What the host of an expression provides: its context, and functions. */
import type { EvaluationEnvironment } from './evaluation.js';
import type { FeelFunctionDefinition } from './values/value.js';

/** A table of functions by name. A `Map` satisfies this type. */
export type FunctionTable = Pick<ReadonlyMap<string, readonly FeelFunctionDefinition[]>, 'get'>;

export interface FeelRuntime extends EvaluationEnvironment {
  /** Functions of the host by name; they win over built-in ones with the same number of parameters. */
  readonly functions?: FunctionTable;
}
