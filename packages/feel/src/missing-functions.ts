/** Finds the calls of undefined functions in an expression. Such calls compile, but evaluate to null. */
import type { Arguments } from './ast.js';
import { findBuiltin } from './builtins/registry.js';
import { acceptsArguments } from './compiler/invocation.js';
import { callsInText, type TextKind } from './function-calls.js';

/**
 * Describes each missing function once, as in `the FEEL function 'shuffle'`. Returns an empty list on a syntax error.
 * @param text the expression without a leading `=`
 * @param isDefined whether the context of the expression may define a function of this name
 */
export function missingFunctions(
  text: string,
  kind: TextKind,
  isDefined: (name: string) => boolean,
): readonly string[] {
  const missing = callsInText(text, kind)
    .filter(({ name, arguments: args }) => !findBuiltin(name, acceptsArguments(args)) && !isDefined(name))
    .map(({ name, arguments: args }) =>
      findBuiltin(name, () => true) === undefined
        ? `the FEEL function '${name}'`
        : `the FEEL function '${name}' with ${describeArguments(args)}`,
    );
  return [...new Set(missing)];
}

function describeArguments(args: Arguments): string {
  if (args.kind === 'named') return `the parameters ${args.values.map(({ name }) => name).join(', ')}`;
  return args.values.length === 1 ? '1 argument' : `${args.values.length} arguments`;
}
