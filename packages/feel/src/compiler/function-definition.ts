/** Compiles `function(a, b) …` to a closure over the scope in which it is defined. */
import type { FunctionNode } from '../ast.js';
import { BYTES, STEPS } from '../costs.js';
import { EFFECTS } from '../effects.js';
import { hold, spend } from '../meter.js';
import { VariablesScope } from '../scope.js';
import { AssertionError, FeelError } from '../values/error.js';
import { FeelFunction } from '../values/value.js';
import type { Compile, Evaluator } from './evaluator.js';

/** The error that rejects an expression that defines an external function. */
export class ExternalFunctionDisabled extends Error {
  override readonly name = 'ExternalFunctionDisabled';

  constructor() {
    super(
      'External functions are disabled. Use the FunctionProvider SPI (recommended) or enable external function in the configuration.',
    );
  }
}

/** A function that an expression has defined. Unlike the host's functions, it counts its own effects. */
export class Closure extends FeelFunction {}

export function compileFunction(node: FunctionNode, compile: Compile): Evaluator {
  const { parameters } = node;
  if (node.body === 'external') throw new ExternalFunctionDisabled();
  const body = compile(node.body);
  return (scope) => {
    // Charge for the scopes that the closure keeps alive.
    spend(STEPS.context);
    hold(2 * BYTES.context);
    EFFECTS.identities++;
    return new Closure({
      parameters,
      invoke: (args) => {
        const result = body(new VariablesScope(scope, parameters, args));
        // The caller sees a failed assertion in the body as an ordinary failure of this function.
        return result instanceof AssertionError ? new FeelError(result.message) : result;
      },
    });
  };
}
