/** The searchable fields of evaluated decisions. */
import { type Key, keyFromText, keyToText } from '@grevy/protocol';
import { date, enumeration, type Field, integer, json, key, text } from '../../search/field.js';
import { searchableOf } from '../../search/searchable-of.js';
import { businessIdAtCreation, ROOT_OF_INSTANCE, scopeKey } from '../shared-fields.js';
import { DECISION_STATES } from './row.js';

/** The key of a decision instance is the key of its evaluation, a dash, and the number of the decision in that evaluation. */
const INSTANCE_KEY: Field = {
  source: "evaluation || '-' || number",
  sortedBy: "printf('%020d-%010d', evaluation, number)",
  isRequired: true,
  toSql(value) {
    const [evaluation = '', number = ''] = String(value).split('-');
    const stored = keyFromText(evaluation);
    return stored === undefined ? undefined : `${stored}-${number}`;
  },
  toJson(value) {
    const [evaluation, number] = String(value).split('-');
    return `${keyToText(Number(evaluation) as Key)}-${number}`;
  },
};

export const DECISION_INSTANCE_FIELDS = searchableOf('decision-instances', {
  table: 'decisionInstances',
  tenantId: 'tenantId',
  permission: { name: 'DECISION_DEFINITION.READ_DECISION_INSTANCE', resourceId: 'decisionId' },
  keyField: 'decisionEvaluationInstanceKey',
  periodFields: ['evaluationDate'],
  newestFirst: { rows: 'decisionInstances', time: 'evaluatedMs', limits: 'rows' },
  isReplicated: false,
  fields: {
    decisionEvaluationInstanceKey: INSTANCE_KEY,
    decisionEvaluationKey: { ...key('evaluation'), isRequired: true },
    decisionDefinitionKey: { ...key('decision'), isRequired: true },
    decisionDefinitionId: text('decisionId'),
    decisionDefinitionName: text('name'),
    decisionDefinitionVersion: { ...integer('version'), isRequired: true },
    decisionDefinitionType: {
      ...text('type'),
      // The API knows only two kinds of decision logic, so any other kind is shown as UNKNOWN.
      shown: "CASE WHEN type IN ('DECISION_TABLE', 'LITERAL_EXPRESSION') THEN type ELSE 'UNKNOWN' END",
    },
    rootDecisionDefinitionKey: { ...key('rootDecision'), isRequired: true },
    evaluationDate: { ...date('evaluatedMs'), isRequired: true },
    evaluationFailure: text('failure'),
    state: enumeration('state', DECISION_STATES),
    result: text('result'),
    elementInstanceKey: scopeKey('elementInstance'),
    processInstanceKey: key('instance'),
    rootProcessInstanceKey: ROOT_OF_INSTANCE,
    businessId: businessIdAtCreation('decisionInstances', 'evaluation'),
    processDefinitionKey: key('definition'),
    tenantId: text('tenantId'),
  },
  hidden: { decisionRequirementsKey: key('requirements') },
  whole: { evaluatedInputs: json('inputs', []), matchedRules: json('rules', []) },
});
