/** Evaluates an expression as the engine does, but with variables that the caller fetches. */
import {
  CAMUNDA_VARIABLE,
  camundaContext,
  type ClusterVariableSource,
  compile,
  contextOf,
  FeelContext,
  type FeelRuntime,
  type FeelValue,
  fromJson,
  processInstanceContext,
  toJson,
  variableTextWithSeconds,
} from '@grevy/feel';
import { secretNamesOf } from '@grevy/feel/syntax';
import { secretReferenceOf } from '@grevy/protocol';

/** The JSON texts of cluster variables, by scope and name. */
export type ClusterVariableTexts = Readonly<Record<'GLOBAL' | 'TENANT', ReadonlyMap<string, string>>>;

/** The process instance or element instance in which an expression is evaluated. */
export interface ExpressionScope {
  readonly processInstanceKey: string;
  readonly businessId: string | null;
  /** The scope's variables as JSON text, by name. They are fetched on demand, and only for the names that the expression uses. */
  readonly variables?: ReadonlyMap<string, string>;
}

export interface ExpressionRequest {
  readonly expression: string;
  /** The request's variables as a JSON object. They shadow the variables of the scope. */
  readonly variables: string;
  readonly scope?: ExpressionScope | undefined;
  /** The cluster variables. They are fetched on demand, and only if the expression uses them. */
  readonly clusterVariables?: ClusterVariableTexts | undefined;
}

export type ExpressionOutcome =
  | {
      readonly kind: 'value';
      readonly json: string;
      readonly warnings: readonly string[];
      /**
       * The secrets that the expression refers to. The result contains their references, as a variable would, and never their
       * values.
       */
      readonly secretNames: readonly string[];
    }
  | { readonly kind: 'failure'; readonly message: string }
  | { readonly kind: 'needsScopeVariables'; readonly names: readonly string[] }
  | { readonly kind: 'needsClusterVariables' };

export function evaluateExpression(
  { expression, variables, scope, clusterVariables }: ExpressionRequest,
  runtime: FeelRuntime,
): ExpressionOutcome {
  const context = fromJson(variables);
  const ofScope = new Map([...(scope?.variables ?? [])].map(([name, json]) => [name, fromJson(json)]));
  const given = (name: string): FeelValue | undefined => {
    const requested = context instanceof FeelContext ? context.get(name) : undefined;
    return requested === undefined ? ofScope.get(name) : requested;
  };
  const text = expression.trim().replace(/^=/, '');
  const compiled = compile(text);
  if (!compiled.ok) return { kind: 'failure', message: compiled.failure.message };
  const names = compiled.expression.freeNames.filter((name) => given(name) === undefined);
  if (scope !== undefined && scope.variables === undefined) return { kind: 'needsScopeVariables', names };
  const needsCamunda = names.includes(CAMUNDA_VARIABLE);
  if (needsCamunda && clusterVariables === undefined) return { kind: 'needsClusterVariables' };
  const secretNames = needsCamunda ? secretNamesOf(text) : [];
  const camunda = clusterVariables && camundaOf(clusterVariables, scope, secretNames);
  const lookup = (name: string) => (name === CAMUNDA_VARIABLE && needsCamunda ? camunda : given(name));
  const evaluation = compiled.expression.evaluate(lookup, runtime);
  if (!evaluation.ok) return { kind: 'failure', message: evaluation.failure };
  const result = toJson(evaluation.value, { budget: runtime.budget, temporalText: variableTextWithSeconds });
  if (!result.ok)
    return { kind: 'failure', message: `The result cannot be written as JSON: ${result.failure}` };
  const warnings = evaluation.warnings.map(({ message }) => message);
  return { kind: 'value', json: result.json, warnings, secretNames };
}

function camundaOf(
  { GLOBAL, TENANT }: ClusterVariableTexts,
  scope: ExpressionScope | undefined,
  secretNames: readonly string[],
): FeelContext {
  const processInstance = scope && processInstanceContext(scope.processInstanceKey, scope.businessId);
  const secrets =
    secretNames.length === 0
      ? undefined
      : contextOf(secretNames.map((name) => [name, secretReferenceOf(name)]));
  return camundaContext({ global: sourceOf(GLOBAL), tenant: sourceOf(TENANT), processInstance, secrets });
}

function sourceOf(values: ReadonlyMap<string, string>): ClusterVariableSource {
  return { get: (name) => values.get(name), names: () => values.keys() };
}
