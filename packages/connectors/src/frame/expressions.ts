/** The FEEL expressions that connectors evaluate themselves, on JSON values (spec 34 §2.3). */
import type { JsonObject, JsonValue } from '@grevy/client';
import {
  compile,
  type CompileResult,
  contextOf,
  DaysTimeDuration,
  type FeelExpression,
  type FeelFunctionDefinition,
  type FeelRuntime,
  type FeelValue,
  parseDuration,
  toJson,
  STEPS_PER_MS,
} from '@grevy/feel';
import { ConnectorInputError } from '../errors.js';
import { jsonText, parseJson } from '../json.js';
import { MAX_CACHED_EXPRESSIONS, EXPRESSION_BUDGET_MS } from '../limits.js';
import { RecentCache } from '../recent-cache.js';
import { guardedVariable } from './guarded-values.js';

/** Supplies the current time, the time zone and random numbers to an expression. A test engine supplies its own values. */
export type ExpressionRuntime = () => Pick<FeelRuntime, 'nowMs' | 'zone' | 'random'>;

const SYSTEM: ExpressionRuntime = () => ({ nowMs: Date.now(), zone: 'UTC', random: Math.random });

const COMPILED = new RecentCache<string, CompileResult>(MAX_CACHED_EXPRESSIONS);

const FUNCTIONS = new Map([
  errorFunction('bpmnError', ['errorCode', 'errorMessage', 'variables'], 1),
  errorFunction('jobError', ['errorMessage', 'variables', 'retries', 'retryBackoff'], 1),
  errorFunction('ignoreError', ['variables'], 0),
]);

/** Defines a FEEL function that returns its arguments as a context. The first `required` arguments are mandatory. */
function errorFunction(
  errorType: string,
  all: readonly string[],
  required: number,
): readonly [string, readonly FeelFunctionDefinition[]] {
  const overloads = Array.from({ length: all.length - required + 1 }, (_, index): FeelFunctionDefinition => {
    const parameters = all.slice(0, required + index);
    return {
      parameters,
      invoke: (values) =>
        contextOf([
          ['errorType', errorType],
          ...parameters.map((name, at) => [name, values[at] ?? null] as const),
        ]),
    };
  });
  return [errorType, overloads];
}

/**
 * Compiles a FEEL expression, whose leading `=` is optional, and caches it.
 * @param name the name of the header or property, for error messages
 * @throws ConnectorInputError if the text is not valid FEEL
 */
export function compileExpression(name: string, text: string): FeelExpression {
  const compiled = COMPILED.obtain(text, () => compile(text.trim().replace(/^=/, '')));
  if (!compiled.ok) throw new ConnectorInputError(`The ${name} is not valid: ${compiled.failure.message}`);
  return compiled.expression;
}

/**
 * Evaluates a FEEL expression on JSON variables.
 * @throws ConnectorInputError if the evaluation fails
 */
export function evaluateExpression(
  name: string,
  text: string,
  variables: JsonObject,
  runtimeOf = SYSTEM,
): JsonValue {
  const lookup = (variable: string): FeelValue | undefined =>
    Object.hasOwn(variables, variable)
      ? guardedVariable(name, variable, jsonText(variables[variable]))
      : undefined;
  const budget = { steps: EXPRESSION_BUDGET_MS * STEPS_PER_MS };
  const runtime = { ...runtimeOf(), functions: FUNCTIONS, budget };
  const evaluation = compileExpression(name, text).evaluate(lookup, runtime);
  const result = evaluation.ok ? toJson(evaluation.value, { budget }) : evaluation;
  if (!result.ok) throw new ConnectorInputError(`The ${name} failed: ${result.failure}`);
  return parseJson(result.json);
}

/**
 * Parses an ISO 8601 duration into milliseconds.
 * @throws ConnectorInputError unless the duration consists of days and time, and is not negative
 */
export function durationMs(name: string, text: string): number {
  const duration = parseDuration(text.trim().toUpperCase());
  if (duration instanceof DaysTimeDuration && duration.nanoseconds >= 0n)
    return Number(duration.nanoseconds / 1_000_000n);
  throw new ConnectorInputError(
    `Expected ${name} to be an ISO 8601 duration such as PT30S, but it is '${text}'.`,
  );
}
