/**
 * Checks that the message and signal names of process start events can be evaluated at deployment, when there are no variables.
 */
import { resultType } from '@grevy/feel';
import { eventDefinitionsOf, isBpmn } from '../../document/bpmn-document.js';
import {
  evaluateConstant,
  readsUnknownVariables,
  type DeploymentEvaluation,
} from '../../expression/evaluation-failure.js';
import type { ExpressionCompiler } from '../../expression/expression-compiler.js';
import type { Rule } from '../rule.js';

export function startEventNameRule(compiler: ExpressionCompiler, deployment: DeploymentEvaluation): Rule {
  return function* (event, document) {
    if (event.parent === undefined || !isBpmn(event.parent, 'process')) return;
    for (const definition of eventDefinitionsOf(event)) {
      for (const type of ['message', 'signal']) {
        const name = document.reference(definition, `${type}Ref`, type)?.attribute('name');
        if (name !== undefined) yield* checkName(type, name, compiler, deployment);
      }
    }
  };
}

function* checkName(
  type: string,
  name: string,
  compiler: ExpressionCompiler,
  deployment: DeploymentEvaluation,
): Generator<string> {
  const result = compiler.read(name);
  if (result.ok && readsUnknownVariables(result.expression, deployment)) return;
  const evaluation = result.ok ? evaluateConstant(result.expression, deployment) : undefined;
  const text = result.ok ? result.expression.text : name.slice(1);
  if (!result.ok || evaluation?.ok === false) {
    const failure = result.ok ? (evaluation?.ok === false ? evaluation.failure : '') : result.message;
    yield `Expected constant expression but found '${text}', which could not be evaluated without context: ${failure}`;
    return;
  }
  const actual = resultType(evaluation?.value ?? null);
  if (actual !== 'STRING') {
    yield `Expected constant expression of type String for ${type} name '${text}', but was ${actual}`;
  }
}
