/** Helpers that define built-in functions from a name, the parameter names for named calls, and an implementation. */
import type { EvaluationState } from '../evaluation.js';
import { chargeList, chargeString, spend } from '../meter.js';
import { FeelError } from '../values/error.js';
import { type FeelFunctionDefinition, type FeelValue, isList } from '../values/value.js';
import { textOf } from '../values/text.js';
import { priceOf } from './prices.js';

export interface Builtin extends FeelFunctionDefinition {
  readonly name: string;
}

type Arguments = readonly FeelValue[];

/**
 * Defines a built-in function. `invoke` gets one argument per parameter. It returns undefined if their types are wrong, which
 * produces the usual "Illegal arguments" error.
 */
export function builtin(
  name: string,
  parameters: readonly string[],
  invoke: (args: Arguments, state: EvaluationState) => FeelValue | undefined,
): Builtin {
  const price = priceOf(name);
  return {
    name,
    parameters,
    invoke: (args, state) => {
      let characters = 0;
      for (const argument of args) if (typeof argument === 'string') characters += argument.length;
      spend(price.call + characters * price.character);
      state.spendSurcharge(characters);
      const result = invoke(args, state);
      if (result === undefined) return illegalArguments(args);
      if (price.returnsArgument === true) return result;
      if (typeof result === 'string') chargeString(result.length);
      else if (isList(result)) chargeList(result.length);
      return result;
    },
  };
}

/** A built-in whose last parameter takes any number of arguments, or one list. */
export function variadic(
  name: string,
  parameters: readonly string[],
  invoke: (args: Arguments, state: EvaluationState) => FeelValue | undefined,
): Builtin {
  return { ...builtin(name, parameters, invoke), varArgs: true };
}

/**
 * Returns the error for wrong arguments. If an argument is itself an error, its message is used; otherwise all arguments are
 * listed.
 */
export function illegalArguments(args: Arguments): FeelError {
  const failure = args.find((argument) => argument instanceof FeelError);
  if (failure !== undefined) return new FeelError(failure.message);
  return new FeelError(`Illegal arguments: ${args.map((argument) => `'${textOf(argument)}'`).join(', ')}`);
}
