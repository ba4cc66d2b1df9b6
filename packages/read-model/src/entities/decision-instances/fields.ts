/** Evaluations of decisions, as they can be searched. */
import { keyFromText, keyToText, type Key } from '@grevy/protocol';
import { maskByInstance } from '../../masking/entity-masking.js';
import { maskedDecisions } from './masking.js';
import { date, enumeration, integer, json, key, text, type Field } from '../../search/field.js';
import { DECISION_STATES } from '../../storage/states.js';
import { entityOf } from '../entity-of.js';
import { BUSINESS_ID_OF_INSTANCE, ROOT_OF_INSTANCE, scopeKey } from '../sources.js';

/** Key of the evaluation and, behind a dash, the number of the decision in it. */
const INSTANCE_KEY: Field = {
  source: "evaluation || '-' || number",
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

export const DECISION_INSTANCES = entityOf('decision-instances', {
  table: 'decisionInstances',
  tenantId: 'tenantId',
  permission: { name: 'DECISION_DEFINITION.READ_DECISION_INSTANCE', resourceId: 'decisionId' },
  keyField: 'decisionEvaluationInstanceKey',
  isReplicated: false,
  masking: {
    maskRows: async (rows, masking) => maskByInstance(await maskedDecisions(rows, masking), masking),
    searchedTexts: [],
    unsortable: ['evaluationFailure'],
  },
  fields: {
    decisionEvaluationInstanceKey: INSTANCE_KEY,
    decisionEvaluationKey: { ...key('evaluation'), isRequired: true },
    decisionDefinitionKey: { ...key('decision'), isRequired: true },
    decisionDefinitionId: text('decisionId'),
    decisionDefinitionName: text('name'),
    decisionDefinitionVersion: { ...integer('version'), isRequired: true },
    decisionDefinitionType: {
      ...text('type'),
      // The API knows only two kinds of logic.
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
    businessId: BUSINESS_ID_OF_INSTANCE,
    processDefinitionKey: key('definition'),
    tenantId: text('tenantId'),
  },
  hidden: { decisionRequirementsKey: key('requirements') },
  whole: { evaluatedInputs: json('inputs', []), matchedRules: json('rules', []) },
  constants: {},
});
