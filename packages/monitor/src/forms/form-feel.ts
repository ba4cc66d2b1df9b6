/**
 * Evaluates the expressions that form-js only displays: texts, labels and tables. `scripts/build/bundle-monitor.mjs` substitutes
 * this module for the FEEL library of form-js, so `evaluate` has that library's signature (ADR 139).
 */
import { type Evaluation, type FeelRuntime, type FeelValue, fromJson, type Lookup } from '@grevy/feel';
import { compileFormExpression, formValueToJson } from '@grevy/feel/forms';
import { memoized } from '@grevy/forms';
import { parseExactly } from '../server/json-text.js';
import { formValueOf, variableJsonOf } from './form-values.js';
import type { Data } from './schema.js';

interface Result {
  /** Null if the evaluation fails, as it does for many expressions while fields are still empty. */
  readonly value: unknown;
}

const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

// Compiled expressions are cached, because every expression of a form is evaluated again at each keystroke.
const compiledExpression = memoized(compileFormExpression);

/**
 * Evaluates a FEEL expression with the given variables.
 * @throws Error if the expression has a syntax error
 */
export function evaluate(expression: string, context: Data = {}): Result {
  // An empty expression is not an error: the Modeler leaves a bare `=` in a property that was switched to FEEL and not filled in.
  if (expression.trim() === '') return { value: null };
  const compiled = compiledExpression(expression);
  if (!compiled.ok) throw new Error(compiled.failure.message);
  return resultOf(compiled.expression.evaluate(lookupIn(context), browserRuntime()));
}

function lookupIn(context: Data): Lookup {
  return memoized((name: string): FeelValue | undefined =>
    Object.hasOwn(context, name) ? fromJson(variableJsonOf(context[name])) : undefined,
  );
}

export function browserRuntime(): FeelRuntime {
  return { nowMs: Date.now(), zone: ZONE, random: Math.random };
}

function resultOf(evaluation: Evaluation): Result {
  const written = evaluation.ok ? formValueToJson(evaluation.value) : undefined;
  return { value: written?.ok === true ? formValueOf(parseExactly(written.json)) : null };
}
