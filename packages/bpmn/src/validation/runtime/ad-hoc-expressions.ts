/** Checks that the three expressions of an ad-hoc sub-process are FEEL (spec 30 §4.1). */
import { adHocSettingsOf } from '../../document/ad-hoc-sub-process.js';
import { isFeel, type ExpressionCompiler } from '../../expression/expression-compiler.js';
import type { Rule } from '../rule.js';
import { checkExpression } from './expression-rules.js';

export function adHocExpressionsRule(compiler: ExpressionCompiler): Rule {
  return function* (subProcess) {
    const { activeElementsCollection, outputElement, completionCondition } = adHocSettingsOf(subProcess);
    // A completion condition in FEEL is checked by the general rule for completion conditions, so only a static one is checked
    // here.
    const staticCondition = isFeel(completionCondition ?? '') ? undefined : completionCondition;
    for (const text of [activeElementsCollection, outputElement, staticCondition]) {
      yield* checkExpression(compiler, text, { feel: true });
    }
  };
}
