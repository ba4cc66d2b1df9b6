/** Evaluates expressions at deployment, and reports their failures (spec 10 §5.6). */
import { CAMUNDA_VARIABLE, type Evaluation, type FeelRuntime, type Lookup, type Warning } from '@grevy/feel';
import { BPMN_LIMITS } from '../limits.js';
import type { Expression } from '../model/expression.js';
import type { ReadMeter } from '../read-meter.js';

/** The environment of the expressions that are evaluated at deployment. */
export interface DeploymentEvaluation {
  /** The clock and the time zone for the evaluation. */
  readonly runtime: FeelRuntime;
  /** The cluster variables. Without a server they are unknown, so expressions that read them are not checked. */
  readonly variables?: Lookup;
  /**
   * Whether the start timers have already been created, as in an import. Timer expressions that read cluster variables are then
   * not checked, because those variables may have changed since.
   */
  readonly hasStartTimers?: boolean;
  /** Counts the work of all evaluations. Without a meter, only each single expression has a budget. */
  readonly meter?: ReadMeter | undefined;
}

export function readsClusterVariables(expression: Expression): boolean {
  return expression.kind === 'feel' && expression.compiled.freeNames.includes(CAMUNDA_VARIABLE);
}

export function readsUnknownVariables(expression: Expression, { variables }: DeploymentEvaluation): boolean {
  return variables === undefined && readsClusterVariables(expression);
}

/** Evaluates an expression at deployment, without the variables of a process instance. */
export function evaluateConstant(
  expression: Expression,
  { runtime, variables = () => undefined, meter }: DeploymentEvaluation,
): Evaluation {
  if (expression.kind === 'static') return { ok: true, value: expression.value, warnings: [] };
  if (meter === undefined) return expression.compiled.evaluate(variables, runtime);
  // Charge the deployment's budget one step for each character of the expression. Even an expression without a loop takes time to
  // evaluate, and one file may have it evaluated for many start events.
  meter.evaluationSteps(expression.text.length);
  const allowed = meter.evaluationStepsLeft;
  const budget = {
    steps: allowed,
    surcharge: BPMN_LIMITS.evaluationSurcharge,
    onSpent: runtime.budget?.onSpent,
    onProgress: runtime.budget?.onProgress,
  };
  const evaluation = expression.compiled.evaluate(variables, { ...runtime, budget });
  meter.evaluationSteps(allowed - budget.steps);
  return evaluation;
}

/** Appends the warnings of an evaluation to a failure message (spec 10 §5.6). */
export function withWarnings(message: string, warnings: readonly Warning[]): string {
  if (warnings.length === 0) return message;
  const lines = warnings.map((warning) => `[${warning.type}] ${warning.message}`);
  return `${message} The evaluation reported the following warnings:\n${lines.join('\n')}`;
}
