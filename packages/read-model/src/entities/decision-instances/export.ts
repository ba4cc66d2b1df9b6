/** The exported columns of evaluated decisions. */
import { FULL_ACCESS } from '@grevy/protocol';
import {
  type ExportContext,
  type ExportedValue,
  keyText,
  nameAmong,
  tableExport,
  time,
} from '../../change-feed/table-export.js';
import { EXPORTED_EVALUATIONS_PER_PAGE } from '../../limits.js';
import { HIDDEN, type MaskedNames } from '../../masking/masked-names.js';
import { definitionResource } from '../../queries/definition-resource.js';
import { type DecisionParts, type Exposure, exposureOfDecision, maskedDecision } from './masking.js';
import { DECISION_STATES } from './row.js';

type Inputs = NonNullable<DecisionParts['evaluatedInputs']>;
type Rules = NonNullable<DecisionParts['matchedRules']>;

/** Caches, by decision key, which parts of a decision may show masked variables. The cache lasts for one page of the export. */
const exposures = new WeakMap<ExportContext, Map<string, Exposure>>();

export const DECISION_INSTANCE_EXPORT = {
  decision_instances: tableExport({
    kind: 'decisionInstances',
    table: 'decisionInstances',
    keyColumn: 'evaluation',
    pageSize: EXPORTED_EVALUATIONS_PER_PAGE,
    columns: {
      decision_evaluation_key: keyText('r.evaluation'),
      decision_number: 'r.number',
      decision_definition_key: keyText('r.decision'),
      decision_id: 'r.decisionId',
      decision_name: 'r.name',
      decision_version: 'r.version',
      decision_type: 'r.type',
      decision_requirements_key: keyText('r.requirements'),
      root_decision_definition_key: keyText('r.rootDecision'),
      process_instance_key: keyText('r.instance'),
      element_instance_key: keyText('r.elementInstance'),
      process_definition_key: keyText('r.definition'),
      state: nameAmong('r.state', DECISION_STATES),
      failure: 'r.failure',
      result: 'r.result',
      inputs: 'r.inputs',
      matched_rules: 'r.rules',
      evaluated_at: time('r.evaluatedMs'),
      tenant_id: 'r.tenantId',
    },
    mask(row, context) {
      const { maskedNames } = context;
      if (maskedNames === undefined) return;
      const parts: DecisionParts = {
        processInstanceKey: textOrNull(row.process_instance_key),
        evaluationFailure: textOrNull(row.failure),
        result: String(row.result),
        evaluatedInputs: JSON.parse(String(row.inputs)) as Inputs,
        matchedRules: JSON.parse(String(row.matched_rules)) as Rules,
      };
      const key = String(row.decision_definition_key);
      const exposure = exposureIn(context, maskedNames, key, String(row.decision_id));
      const masked = maskedDecision(parts, exposure, maskedNames);
      const values = context.maskedValuesOf(row.process_instance_key);
      const hide = (json: string): string => (values.areIn(json) ? HIDDEN : json);
      const hideValues = (name: string, value: unknown): unknown =>
        (name === 'inputValue' || name === 'outputValue') && typeof value === 'string' ? hide(value) : value;
      row.failure = masked.evaluationFailure === null ? null : values.hideIn(masked.evaluationFailure);
      row.result = hide(masked.result);
      row.inputs = JSON.stringify(masked.evaluatedInputs, hideValues);
      row.matched_rules = JSON.stringify(masked.matchedRules, hideValues);
    },
    // Converts the values from JSON strings, as the read model stores them, to plain JSON values for the export.
    finish(row) {
      const inputs = (JSON.parse(String(row.inputs)) as Inputs).map((input) =>
        namedValue(input.inputId, input.inputName, input.inputValue),
      );
      const rules = (JSON.parse(String(row.matched_rules)) as Rules).map((rule) => {
        const outputs = rule.evaluatedOutputs.map((output) =>
          namedValue(output.outputId, output.outputName, output.outputValue),
        );
        return `{"id":${JSON.stringify(rule.ruleId)},"index":${rule.ruleIndex},"outputs":[${outputs.join(',')}]}`;
      });
      row.result = row.result === '' ? null : row.result;
      row.inputs = `[${inputs.join(',')}]`;
      row.matched_rules = `[${rules.join(',')}]`;
    },
  }),
};

function exposureIn(context: ExportContext, names: MaskedNames, key: string, decisionId: string): Exposure {
  const known = exposures.getOrInsertComputed(context, () => new Map<string, Exposure>());
  return known.getOrInsertComputed(key, () => {
    const file = definitionResource(context.database, { kind: 'decision-definitions', key }, FULL_ACCESS);
    return exposureOfDecision(file?.content ?? '', decisionId, names);
  });
}

function namedValue(id: string, name: string, json: string): string {
  return `{"id":${JSON.stringify(id)},"name":${JSON.stringify(name)},"value":${json === '' ? 'null' : json}}`;
}

function textOrNull(value: ExportedValue): string | null {
  return typeof value === 'string' ? value : null;
}
