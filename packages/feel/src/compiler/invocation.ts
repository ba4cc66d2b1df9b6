/**
 * Compiles function calls. The innermost function with a matching name and parameters is resolved first, and only then are the
 * arguments evaluated. The arguments of an unknown function are therefore never evaluated.
 */
import type { Arguments, CallNode, MethodCallNode } from '../ast.js';
import { findBuiltin } from '../builtins/registry.js';
import { BYTES, STEPS } from '../costs.js';
import { EFFECTS } from '../effects.js';
import type { EvaluationState } from '../evaluation.js';
import { FatalFailure } from '../failures.js';
import { hold, spend } from '../meter.js';
import type { Scope } from '../scope.js';
import {
  FeelContext,
  type FeelFunctionDefinition,
  type FeelValue,
  isList,
  FeelFunction,
} from '../values/value.js';
import { AssertionError, FeelError } from '../values/error.js';
import { listingOrder } from '../values/listing-order.js';
import { textOf } from '../values/text.js';
import type { WarningType } from '../warnings.js';
import type { Compile, Evaluator } from './evaluator.js';
import { Closure } from './function-definition.js';
import { compileRangeValue } from './range-value.js';

interface CompiledArguments {
  readonly evaluate: (target: FeelFunctionDefinition, scope: Scope) => FeelValue[];
  /** The description of the arguments in the message about a missing function. */
  readonly description: string;
}

export function compileCall(
  node: CallNode,
  compile: Compile,
  find: typeof findBuiltin = findBuiltin,
): Evaluator {
  const { name } = node;
  const args = compileArguments(node.arguments, compile);
  const fits = acceptsArguments(node.arguments);
  const builtin = find(name, fits);
  return (scope) => {
    const target = notingEffects(scope.findFunction(name, fits)) ?? builtin;
    return target === undefined ? noFunction(name, args, scope.state) : invoke(name, target, args, scope);
  };
}

export function compileMethodCall(node: MethodCallNode, compile: Compile): Evaluator {
  const { name } = node;
  const context = compile(node.target);
  const args = compileArguments(node.arguments, compile);
  const fits = acceptsArguments(node.arguments);
  return (scope) => {
    const owner = context(scope);
    if (!(owner instanceof FeelContext)) {
      return fail('INVALID_TYPE', `Expected context but found '${textOf(owner)}'`, scope.state);
    }
    const target = notingEffects(owner.functions(name).find(fits));
    if (target === undefined) return fail('NO_FUNCTION_FOUND', noFunctionText(name, args), scope.state);
    return invoke(name, target, args, scope);
  };
}

/** A function of the host may do anything, so the results of its calls are never reused. */
function notingEffects(target: FeelFunctionDefinition | undefined): FeelFunctionDefinition | undefined {
  if (target !== undefined && !(target instanceof Closure)) EFFECTS.unrepeatable++;
  return target;
}

function fail(type: WarningType, message: string, state: EvaluationState): never {
  state.warn(type, message);
  throw new FatalFailure(message);
}

/** Whether a function can be called with these arguments. */
export function acceptsArguments(args: Arguments): (candidate: FeelFunctionDefinition) => boolean {
  if (args.kind === 'named') {
    return ({ parameters }) => {
      spend(args.values.length * parameters.length * STEPS.scope);
      return args.values.every(({ name }) => parameters.includes(name));
    };
  }
  const count = args.values.length;
  return ({ parameters, varArgs }) =>
    parameters.length === count || (varArgs === true && count >= parameters.length);
}

function noFunction(name: string, args: CompiledArguments, state: EvaluationState): null {
  state.warn('NO_FUNCTION_FOUND', noFunctionText(name, args));
  return null;
}

function noFunctionText(name: string, args: CompiledArguments): string {
  return `No function found with name '${name}' and ${args.description}`;
}

function invoke(
  name: string,
  target: FeelFunctionDefinition,
  args: CompiledArguments,
  scope: Scope,
): FeelValue {
  const { state } = scope;
  const values = args.evaluate(target, scope);
  spend(1 + values.length * STEPS.scope);
  if (target instanceof FeelFunction) hold(values.length * BYTES.item);
  state.enterCall();
  const result = target.invoke(values, state);
  state.leaveCall();
  if (!(result instanceof FeelError) || result instanceof AssertionError) return result;
  state.warn('FUNCTION_INVOCATION_FAILURE', `Failed to invoke function '${name}': ${result.message}`);
  return null;
}

function compileArguments(args: Arguments, compile: Compile): CompiledArguments {
  if (args.kind === 'positional') {
    return positional(
      args.values.map((value) =>
        value.kind === 'range' ? compileRangeValue(value, compile) : compile(value),
      ),
    );
  }
  const named = new Map<string, Evaluator>();
  for (const { name, value } of args.values) {
    named.set(name, value.kind === 'range' ? compileRangeValue(value, compile) : compile(value));
  }
  return byName(named);
}

function positional(evaluators: readonly Evaluator[]): CompiledArguments {
  const count = evaluators.length;
  return {
    evaluate: ({ parameters, varArgs }, scope) => {
      const values = evaluators.map((evaluate) => evaluate(scope));
      return varArgs === true ? collectVarArgs(values, parameters.length) : values;
    },
    description: `${count} parameters`,
  };
}

/** Collects the variadic arguments into one list. If the only argument is already a list, it is used as it is. */
function collectVarArgs(values: FeelValue[], parameterCount: number): FeelValue[] {
  if (values.length === 1 && parameterCount === 1 && isList(values[0])) return values;
  return [...values.slice(0, parameterCount - 1), values.slice(parameterCount - 1)];
}

function byName(evaluators: ReadonlyMap<string, Evaluator>): CompiledArguments {
  const names = [...evaluators.keys()];
  return {
    evaluate: ({ parameters }, scope) =>
      parameters.map((parameter) => evaluators.get(parameter)?.(scope) ?? null),
    description: `parameters: ${listingOrder(names).join(',')}`,
  };
}
