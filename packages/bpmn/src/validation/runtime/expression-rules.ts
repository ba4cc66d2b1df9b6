/** Helpers for the rules that check whether a text is present, is FEEL and parses (spec 10 §7.5). */
import type { ExpressionCompiler } from '../../expression/expression-compiler.js';
import { staticListItems } from '../../expression/static-list.js';
import { textOf } from '../../document/bpmn-document.js';
import { parseDateTime } from '../../timer/date-time.js';
import type { Rule } from '../rule.js';
import { checkNoSecrets, checkSecretsOfInput } from './secret-rules.js';

export interface Demands {
  readonly mandatory?: boolean;
  /** Whether the text must be FEEL, so that static text is rejected. */
  readonly feel?: boolean;
  /** Whether the text may refer to secrets. Only the source of an input mapping may. */
  readonly allowsSecrets?: boolean;
  /** Checks static text. It returns the violation, or undefined if the text is valid. */
  readonly checkStatic?: (text: string) => string | undefined;
}

export function checkExpression(
  compiler: ExpressionCompiler,
  text: string | undefined,
  demands: Demands,
): readonly string[] {
  if (text === undefined) return demands.mandatory === true ? ['Expected expression but not found.'] : [];
  const result = compiler.read(text);
  if (!result.ok) return [result.message];
  if (result.expression.kind === 'feel')
    return (demands.allowsSecrets === true ? checkSecretsOfInput : checkNoSecrets)(result.expression.text);
  if (demands.feel === true) {
    return [
      `Expected expression but found static value '${text}'. An expression must start with '=' (e.g. '=${text}').`,
    ];
  }
  const problem = demands.checkStatic?.(text);
  return problem === undefined ? [] : [problem];
}

/** Creates a rule that checks the expressions in attributes of an element. */
export function attributeRule(
  compiler: ExpressionCompiler,
  attributes: Readonly<Record<string, Demands>>,
): Rule {
  return function* (element) {
    for (const [name, demands] of Object.entries(attributes)) {
      yield* checkExpression(compiler, element.attribute(name), demands);
    }
  };
}

/** Creates a rule that checks the expression in the text content of an element. */
export function textRule(compiler: ExpressionCompiler, demands: Demands): Rule {
  return (element) => checkExpression(compiler, textOf(element), demands);
}

/** Checks a static comma-separated list. An empty text counts as absent, as it does for all optional attributes. */
export function checkStaticList(text: string): string | undefined {
  if (text === '' || staticListItems(text) !== undefined) return undefined;
  return `Expected static value to be a list of comma-separated values, e.g. 'a,b,c', but found '${text}'.`;
}

export function checkStaticDate(text: string): string | undefined {
  if (text === '' || parseDateTime(text).ok) return undefined;
  return `Expected static value to be a valid DateTime String, e.g. '2023-03-02T15:35+02:00', but found '${text}'.`;
}
