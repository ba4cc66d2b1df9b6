/** Checks that the three expressions of an ad-hoc sub-process are FEEL (spec 30 §4.1). */
import { adHocSettingsOf } from '../../document/ad-hoc-sub-process.js';
import { isFeel, type ExpressionCompiler } from '../../expression/expression-compiler.js';
import type { Rule } from '../rule.js';
import { checkExpression } from './expression-rules.js';

export function adHocExpressionsRule(compiler: ExpressionCompiler): Rule {
  return function* (subProcess) {
    const { activeElementsCollection, outputElement, completionCondition } = adHocSettingsOf(subProcess);
    // Only a static completion condition is checked here, because the rule for all completion conditions parses a FEEL one.
    const staticCondition = isFeel(completionCondition ?? '') ? undefined : completionCondition;
    for (const text of [activeElementsCollection, outputElement, staticCondition]) {
      yield* checkExpression(compiler, text, { feel: true });
    }
  };
}
