/** Evaluates an expression as the engine does, apart from any process instance. */
import {
  CAMUNDA_VARIABLE,
  camundaContext,
  type ClusterVariableSource,
  compile,
  FeelContext,
  type FeelRuntime,
  type FeelValue,
  fromJson,
  toJson,
} from '@grevy/feel';

/** The JSON texts of cluster variables, by scope and name. */
export type ClusterVariableTexts = Readonly<Record<'GLOBAL' | 'TENANT', ReadonlyMap<string, string>>>;

export interface ExpressionRequest {
  readonly expression: string;
  /** A JSON object. */
  readonly variables: string;
  /** They are fetched only for an expression that has asked for them. */
  readonly clusterVariables?: ClusterVariableTexts | undefined;
}

export type ExpressionOutcome =
  | { readonly kind: 'value'; readonly json: string; readonly warnings: readonly string[] }
  | { readonly kind: 'failure'; readonly message: string }
  | { readonly kind: 'needsClusterVariables' };

export function evaluateExpression(
  { expression, variables, clusterVariables }: ExpressionRequest,
  runtime: FeelRuntime,
): ExpressionOutcome {
  const context = fromJson(variables);
  const given = (name: string): FeelValue | undefined =>
    context instanceof FeelContext ? context.get(name) : undefined;
  const compiled = compile(expression.trim().replace(/^=/, ''));
  if (!compiled.ok) return { kind: 'failure', message: compiled.failure.message };
  const needsCamunda =
    compiled.expression.freeNames.includes(CAMUNDA_VARIABLE) && given(CAMUNDA_VARIABLE) === undefined;
  if (needsCamunda && clusterVariables === undefined) return { kind: 'needsClusterVariables' };
  const camunda = clusterVariables && camundaOf(clusterVariables);
  const lookup = (name: string) => (name === CAMUNDA_VARIABLE && needsCamunda ? camunda : given(name));
  const evaluation = compiled.expression.evaluate(lookup, runtime);
  if (!evaluation.ok) return { kind: 'failure', message: evaluation.failure };
  const result = toJson(evaluation.value);
  if (!result.ok)
    return { kind: 'failure', message: `The result cannot be written as JSON: ${result.failure}` };
  return { kind: 'value', json: result.json, warnings: evaluation.warnings.map(({ message }) => message) };
}

function camundaOf({ GLOBAL, TENANT }: ClusterVariableTexts): FeelContext {
  return camundaContext({ global: sourceOf(GLOBAL), tenant: sourceOf(TENANT) });
}

function sourceOf(values: ReadonlyMap<string, string>): ClusterVariableSource {
  return { get: (name) => values.get(name), names: () => values.keys() };
}
