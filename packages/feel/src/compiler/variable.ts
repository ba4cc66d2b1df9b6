/** Compiles variable names and the input placeholder `?`. */
import type { VariableNode } from '../ast.js';
import { FatalFailure } from '../failures.js';
import { spend } from '../meter.js';
import { invisibleCharacter } from '../parser/invisible-character.js';
import { INPUT_VARIABLE, type Scope } from '../scope.js';
import { FeelError } from '../values/error.js';
import { FeelFunction, type FeelValue } from '../values/value.js';
import type { Evaluator } from './evaluator.js';

export function compileVariable({ name }: VariableNode): Evaluator {
  return (scope) => readVariable(name, scope) ?? null;
}

/** Returns the value of a variable. If the variable does not exist, this reports a warning and returns undefined. */
export function readVariable(name: string, scope: Scope): FeelValue | undefined {
  const value = scope.variable(name);
  if (value !== undefined && (isReadable(value) || isCallersFunction(name, value, scope))) return value;
  spend(name.length);
  const hidden = invisibleCharacter(name);
  const explanation = hidden === undefined ? '' : `, which holds the invisible character ${hidden}`;
  scope.state.warn('NO_VARIABLE_FOUND', `No variable found with name '${name}'${explanation}`);
  return undefined;
}

export function compileInput(): Evaluator {
  return ({ enclosingTest }) => {
    if (enclosingTest !== undefined) return enclosingTest.readInput();
    throw new FatalFailure("No input value available. '?' can only be used inside an unary-test expression.");
  };
}

/** The input of the unary tests that are being evaluated. */
export function readInput(scope: Scope): FeelValue {
  const value = scope.variable(INPUT_VARIABLE);
  if (value !== undefined && isReadable(value)) return value;
  scope.state.warn('NO_VARIABLE_FOUND', 'No input value found.');
  return null;
}

/** Returns whether the value is a function that the caller passed as a variable. Such a function can be read as a value. */
function isCallersFunction(name: string, value: FeelValue, scope: Scope): boolean {
  return value instanceof FeelFunction && scope.isCallers(name);
}

/**
 * Whether a variable with this value can be read. Functions and errors cannot, even if the variable is a loop item or a
 * parameter.
 */
function isReadable(value: FeelValue): boolean {
  return !(value instanceof FeelError || value instanceof FeelFunction);
}
