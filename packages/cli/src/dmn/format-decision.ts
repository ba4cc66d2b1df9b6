/** Formats decisions and their evaluation as human-readable text. */
import type { DmnModel, EvaluatedDecision } from '@grevy/dmn';
import { feelNotation } from '../feel/format-value.js';
import { formatName, joinLines } from '../terminal/format-text.js';

export function formatDecisions({ decisions }: DmnModel): string {
  return joinLines(
    decisions.map(({ id, name }) => (name === '' || name === id ? id : `${id} (${formatName(name)})`)),
  );
}

/**
 * Formats the evaluated decisions in order of completion, each with its inputs, its matched rules with their outputs, and its
 * result.
 */
export function formatAudit(evaluated: readonly EvaluatedDecision[]): string {
  return evaluated.map(formatEvaluated).join('\n');
}

function formatEvaluated(decision: EvaluatedDecision): string {
  const { id, name, logic, inputs, matchedRules, result } = decision;
  return joinLines([
    `${id === '' ? formatName(name) : id} [${logic.toLowerCase().replaceAll('_', ' ')}]`,
    ...inputs.map((input) => `  input ${formatName(input.name)}: ${feelNotation(input.value)}`),
    ...matchedRules.map(({ ruleId, ruleIndex, outputs }) => {
      const values = outputs.map((output) => `${output.name}: ${feelNotation(output.value)}`).join(', ');
      return `  rule ${ruleIndex}${ruleId === '' ? '' : ` (${ruleId})`}: ${values}`;
    }),
    result.ok ? `  result: ${feelNotation(result.value)}` : `  failed: ${result.failure}`,
  ]);
}
