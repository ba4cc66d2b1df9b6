/** Validates the timers that can be evaluated at deployment: static timers, and timers that start a process. */
import type { XmlElement } from '@grevy/xml';
import { childOf, eventDefinitionsOf, isBpmn, textOf } from '../../document/bpmn-document.js';
import {
  evaluateConstant,
  readsClusterVariables,
  readsUnknownVariables,
  withWarnings,
  type DeploymentEvaluation,
} from '../../expression/evaluation-failure.js';
import { numeric, type ExpressionCompiler } from '../../expression/expression-compiler.js';
import { BPMN_LIMITS } from '../../limits.js';
import { daysSearched, type Cron } from '../../timer/cron.js';
import { timerOf } from '../../timer/timer.js';
import { zoneOf } from '../../timer/zoned-time.js';
import type { Rule } from '../rule.js';

const KINDS = [
  ['duration', 'timeDuration'],
  ['cycle', 'timeCycle'],
  ['date', 'timeDate'],
] as const;

export function timerRule(compiler: ExpressionCompiler, deployment: DeploymentEvaluation): Rule {
  return function* (event) {
    const startsProcess =
      isBpmn(event, 'startEvent') && event.parent !== undefined && isBpmn(event.parent, 'process');
    for (const definition of eventDefinitionsOf(event)) {
      for (const [kind, name] of KINDS) {
        const text = childOf(definition, name);
        if (text === undefined) continue;
        const problem = timerProblem(kind, text, startsProcess, compiler, deployment);
        if (problem !== undefined) yield `Invalid timer ${kind} expression (${problem})`;
      }
    }
  };
}

function timerProblem(
  kind: (typeof KINDS)[number][0],
  element: XmlElement,
  startsProcess: boolean,
  compiler: ExpressionCompiler,
  deployment: DeploymentEvaluation,
): string | undefined {
  const result = compiler.read(textOf(element));
  if (!result.ok) return startsProcess ? result.message : undefined;
  if (result.expression.kind === 'feel' && !startsProcess) return undefined;
  if (readsUnknownVariables(result.expression, deployment)) return undefined;
  if (deployment.hasStartTimers === true && readsClusterVariables(result.expression)) return undefined;
  // A timer text of only digits is invalid in any case. It is evaluated as a number just so that the rejection has the same
  // wording as Zeebe's.
  const evaluation = evaluateConstant(numeric(result.expression), deployment);
  if (!evaluation.ok) return withWarnings(evaluation.failure, evaluation.warnings);
  const timer = timerOf(kind, evaluation.value, result.expression.text, deployment.runtime.zone);
  if (!timer.ok) return withWarnings(timer.message, evaluation.warnings);
  if (startsProcess && timer.value.kind === 'cron' && typeof evaluation.value === 'string') {
    meterFirstExecution(timer.value.cron, evaluation.value, deployment);
  }
  return undefined;
}

/**
 * Counts the work of finding a cron timer's first execution against the deployment's work limit. That search goes day by day, for
 * up to a hundred years.
 */
function meterFirstExecution(cron: Cron, text: string, { meter, runtime }: DeploymentEvaluation): void {
  if (meter === undefined) return;
  meter.evaluationSteps(text.length);
  const stepsPerDay = Math.ceil(text.length / BPMN_LIMITS.cronCharactersPerStep);
  meter.evaluationSteps(stepsPerDay * daysSearched(cron, runtime.nowMs, zoneOf(runtime.zone)));
}
