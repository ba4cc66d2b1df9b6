/** The built-in functions of forms: those of processes with converted arguments, and a few of their own. */
import type { Builtin } from '../builtins/builtin.js';
import { BUILTINS } from '../builtins/registry.js';
import { STEPS } from '../costs.js';
import { UnexpectedFailure } from '../failures.js';
import { spend } from '../meter.js';
import { FeelError } from '../values/error.js';
import type { FeelFunctionDefinition } from '../values/value.js';
import { asItem, asList } from './conversions.js';
import { ADAPTERS, type Invoke } from './function-adapters.js';
import { OWN_FUNCTIONS } from './own-functions.js';

/** In processes, these functions keep Zeebe's misspelt parameter name `scala`. Forms spell it `scale`. */
const RESPELT_FUNCTIONS = BUILTINS.filter(({ parameters }) => parameters.includes('scala')).map(
  (definition): Builtin => ({ ...definition, parameters: ['n', 'scale'] }),
);

const FUNCTIONS = [...OWN_FUNCTIONS, ...BUILTINS, ...RESPELT_FUNCTIONS].map((definition): Builtin => {
  const invoke = ADAPTERS.get(definition.name)?.(definition.invoke) ?? definition.invoke;
  return { ...definition, invoke: convertingLists(definition.parameters, failingAlone(invoke)) };
});

export function findFormFunction(
  name: string,
  fits: (candidate: FeelFunctionDefinition) => boolean,
): FeelFunctionDefinition | undefined {
  return FUNCTIONS.find((candidate) => candidate.name === name && fits(candidate));
}

/**
 * Wraps a function so that it converts between single values and one-item lists: `count("a")` is 1, and `upper case(["a"])` is
 * `"A"`.
 */
function convertingLists(parameters: readonly string[], invoke: Invoke): Invoke {
  const takesList = parameters.map((name) => name === 'list' || name === 'entries');
  return (given, state) => {
    const args = given.map((value, index) => (takesList[index] === true ? asList(value) : value));
    const result = invoke(args, state);
    if (!(result instanceof FeelError)) return result;
    const items = args.map((value, index) => (takesList[index] === true ? value : asItem(value)));
    return items.some((item, index) => item !== args[index]) ? invoke(items, state) : result;
  };
}

/**
 * Wraps a function so that its failure does not abort the expression: `modulo(1, 0)` is null in a form, but fails in a process.
 */
function failingAlone(invoke: Invoke): Invoke {
  return (args, state) => {
    try {
      return invoke(args, state);
    } catch (error) {
      if (!(error instanceof UnexpectedFailure)) throw error;
      spend(STEPS.exception);
      return new FeelError(error.message);
    }
  };
}
