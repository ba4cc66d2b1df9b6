/**
 * Hides the parts of an evaluated decision that come from masked variables. These parts are found by analysing the DMN file,
 * because the history does not show which variables a decision has read.
 * The history stores only the label of each input column, and no variables at all for a decision that a client has evaluated
 * directly.
 */
import type { RowOf, WholeRowOf } from '@grevy/api';
import { maskByInstance, type MaskingOf } from '../../masking/entity-masking.js';
import { HIDDEN, HIDDEN_TEXT, type MaskedNames } from '../../masking/masked-names.js';
import { propertyNamesIn } from '../../masking/json-tokens.js';
import { namesIn } from '../../masking/model-sources.js';
import type { Masking } from '../../masking/masking.js';
import { decisionExpressions, type DecisionExpressions } from './decision-expressions.js';

/** An evaluated decision. Search results lack `evaluatedInputs` and `matchedRules`, so these are optional. */
type Decision = RowOf<'decision-instances'> &
  Partial<Pick<WholeRowOf<'decision-instances'>, 'evaluatedInputs' | 'matchedRules'>>;

/** The fields that masking reads or changes. */
export type DecisionParts = Pick<
  Decision,
  'processInstanceKey' | 'evaluationFailure' | 'result' | 'evaluatedInputs' | 'matchedRules'
>;

export const DECISION_INSTANCE_MASKING: MaskingOf<'decision-instances'> = {
  maskRows: async (rows, masking) => maskByInstance(await maskedDecisions(rows, masking), masking),
  searchedTexts: [],
  unsortable: ['evaluationFailure'],
};

/** The parts of a decision's evaluations (inputs, result and failure message) that might reveal a masked variable. */
export interface Exposure {
  readonly hasInput: (index: number) => boolean;
  readonly hasResult: boolean;
  readonly hasFailure: boolean;
}

const EVERY_PART: Exposure = { hasInput: () => true, hasResult: true, hasFailure: true };

export async function maskedDecisions(
  rows: readonly Decision[],
  masking: Masking,
): Promise<readonly Decision[]> {
  const { unmasked, names } = masking;
  const exposures = new Map<string, Exposure>();
  const files = new Map<string, MaskedFile>();
  const masked: Decision[] = [];
  for (const row of rows) {
    const key = row.decisionDefinitionKey;
    let exposure = exposures.get(key);
    if (exposure === undefined) {
      const xml = await unmasked.decisionFile(key);
      const file = files.getOrInsertComputed(xml, () => maskedFileOf(xml, names));
      exposure = exposureOf(row.decisionDefinitionId, file, names);
      exposures.set(key, exposure);
    }
    masked.push(maskedDecision(row, exposure, names));
  }
  return masked;
}

export function exposureOfDecision(xml: string, decisionId: string, masked: MaskedNames): Exposure {
  return exposureOf(decisionId, maskedFileOf(xml, masked), masked);
}

/** The decisions of one DMN file, and the results among them that are hidden. */
interface MaskedFile {
  readonly decisions: readonly DecisionExpressions[];
  readonly hiddenResults: ReadonlySet<DecisionExpressions>;
  /** The names under which other decisions read the results in `hiddenResults`. */
  readonly hiddenNames: ReadonlySet<string>;
}

/**
 * Finds the decisions of a DMN file whose results must be hidden, because they use a masked variable or another hidden result.
 */
function maskedFileOf(xml: string, masked: MaskedNames): MaskedFile {
  const decisions = decisionExpressions(xml);
  const hiddenResults = new Set<DecisionExpressions>();
  const usersOfName = new Map<string, Set<DecisionExpressions>>();
  for (const decision of decisions) {
    const used = decision.results.flatMap(namesIn);
    if ([...decision.names, ...decision.outputNames, ...used].some((name) => masked.has(name))) {
      hiddenResults.add(decision);
    }
    for (const name of used) usersOfName.set(name, (usersOfName.get(name) ?? new Set()).add(decision));
  }
  const hiddenNames = new Set<string>();
  // The loop also visits the decisions that it adds to the set.
  for (const { names } of hiddenResults) {
    for (const name of names) {
      if (hiddenNames.has(name)) continue;
      hiddenNames.add(name);
      for (const user of usersOfName.get(name) ?? []) hiddenResults.add(user);
    }
  }
  return { decisions, hiddenResults, hiddenNames };
}

function exposureOf(
  id: string,
  { decisions, hiddenResults, hiddenNames }: MaskedFile,
  masked: MaskedNames,
): Exposure {
  const usesMasked = (expression: string): boolean =>
    namesIn(expression).some((name) => masked.has(name) || hiddenNames.has(name));
  const decision = decisions.find((each) => each.id === id);
  if (decision === undefined) return EVERY_PART;
  const hasResult = hiddenResults.has(decision);
  return {
    hasInput: (index) => usesMasked(decision.inputs[index] ?? ''),
    hasResult,
    hasFailure: hasResult || [...decision.inputs, ...decision.conditions].some(usesMasked),
  };
}

export function maskedDecision<Row extends DecisionParts>(
  row: Row,
  exposure: Exposure,
  masked: MaskedNames,
): Row {
  const hasMaskedProperty = (json: string | null): boolean =>
    typeof json === 'string' && propertyNamesIn(json).some((name) => masked.has(name));
  const isResultHidden = exposure.hasResult || hasMaskedProperty(row.result);
  // The whole failure message is hidden only for a decision that was evaluated outside a process instance. Within an instance,
  // the masked values are known, so just these values are hidden in the message.
  const isFailureHidden =
    exposure.hasFailure && row.evaluationFailure !== null && row.processInstanceKey === null;
  const evaluatedInputs = row.evaluatedInputs?.map((input, index) =>
    exposure.hasInput(index) || masked.has(input.inputName) || hasMaskedProperty(input.inputValue)
      ? { ...input, inputValue: HIDDEN }
      : input,
  );
  const matchedRules = row.matchedRules?.map((rule) => ({
    ...rule,
    evaluatedOutputs: rule.evaluatedOutputs.map((output) => ({ ...output, outputValue: HIDDEN })),
  }));
  return {
    ...row,
    ...(evaluatedInputs && { evaluatedInputs }),
    ...(isResultHidden && { result: HIDDEN, ...(matchedRules && { matchedRules }) }),
    ...(isFailureHidden && { evaluationFailure: HIDDEN_TEXT }),
  };
}
