/** Evaluates every decision of a file with the same variables, as the engine would. */
import type { PreviewEvaluation } from '@grevy/api/preview';
import { evaluateDecision, type DmnModel } from '@grevy/dmn';
import { FeelContext, fromJson } from '@grevy/feel';
import { inPlainWords } from '@grevy/api/plain-words';
import { feelRuntime } from '../feel/feel-runtime.js';
import { jsonText } from '../feel/json-text.js';

/**
 * Evaluates all decisions of a model.
 * @param model undefined if the file is not valid DMN, in which case nothing is evaluated
 * @param variables the text of a JSON object
 */
export function evaluateDecisions(
  model: DmnModel | undefined,
  variables: string,
): readonly PreviewEvaluation[] {
  if (model === undefined) return [];
  const context = fromJson(variables);
  const lookup = (name: string) => (context instanceof FeelContext ? context.get(name) : undefined);
  return model.decisions.map((decision) => {
    const evaluation = evaluateDecision(model, decision, lookup, feelRuntime(undefined));
    const own = evaluation.evaluated.findLast(({ id }) => id === decision.id);
    return {
      decisionId: decision.id,
      result: evaluation.ok ? jsonText(evaluation.value) : undefined,
      failure: evaluation.ok ? undefined : inPlainWords(evaluation.message),
      evaluatedInputs: (own?.inputs ?? []).map(({ id, value }) => ({
        inputId: id,
        inputValue: jsonText(value),
      })),
      matchedRules: (own?.matchedRules ?? []).map(({ ruleIndex, outputs }) => ({
        ruleIndex,
        evaluatedOutputs: outputs.map(({ id, value }) => ({ outputId: id, outputValue: jsonText(value) })),
      })),
    };
  });
}
