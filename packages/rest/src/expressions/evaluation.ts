/** Evaluates an expression as the engine does, apart from any process instance. */
import {
  CAMUNDA_VARIABLE,
  compile,
  FeelContext,
  type FeelRuntime,
  type FeelValue,
  fromJson,
  toJson,
} from '@grevy/feel';
import type { Runtime } from '@grevy/protocol';
import { JsonPart } from '../json-value.js';
import { invalidArgument } from '../problem.js';

/**
 * @param readCamunda gives the cluster variables; it is called only if the expression needs them
 * @throws Problem for an expression that cannot be evaluated
 */
export async function evaluateExpression(
  expression: string,
  variables: string,
  runtime: Runtime,
  readCamunda: () => Promise<FeelContext>,
): Promise<object> {
  const context = fromJson(variables);
  const given = (name: string): FeelValue | undefined =>
    context instanceof FeelContext ? context.get(name) : undefined;
  const compiled = compile(expression.trim().replace(/^=/, ''));
  if (!compiled.ok) throw invalidArgument(compiled.failure.message);
  const needsCamunda =
    compiled.expression.freeNames.includes(CAMUNDA_VARIABLE) && given(CAMUNDA_VARIABLE) === undefined;
  const camunda = needsCamunda ? await readCamunda() : undefined;
  const lookup = (name: string) => (name === CAMUNDA_VARIABLE && needsCamunda ? camunda : given(name));
  const evaluation = compiled.expression.evaluate(lookup, feelRuntimeOf(runtime));
  if (!evaluation.ok) throw invalidArgument(evaluation.failure);
  const result = toJson(evaluation.value);
  if (!result.ok) throw invalidArgument(`The result cannot be written as JSON: ${result.failure}`);
  const warnings = evaluation.warnings.map(({ message }) => ({ message }));
  return { expression, result: new JsonPart(result.json), warnings, referencedSecrets: [] };
}

export function feelRuntimeOf(runtime: Runtime): FeelRuntime {
  return {
    nowMs: runtime.now(),
    zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
    random: () => runtime.random(),
  };
}
