/**
 * Generates plausible values for request fields, based on their names. It covers the fields that a step's own generator
 * (`Intention`) leaves unset.
 */
import type { KeyKind } from '../keys.js';
import {
  BUSINESS_IDS,
  CLUSTER_VARIABLE_NAMES,
  CORRELATION_KEYS,
  DECISION_ID,
  drawValue,
  drawVariables,
  ERROR_CODES,
  JOB_TYPES,
  LISTENER_TYPES,
  MESSAGE_NAMES,
  PROCESS_IDS,
  SECRET_NAME,
  SIGNAL_NAMES,
  VARIABLE_NAMES,
} from '../models/names.js';
import type { Json } from '../product.js';
import { CANDIDATE_GROUPS, GROUPS, ROLE_IDS, USERNAMES } from './identity-names.js';
import type { Situation } from './situation.js';

type Value = (situation: Situation) => Json;

const DAY_MS = 86_400_000;

const oneOf =
  (values: readonly Json[]): Value =>
  ({ dice }) =>
    dice.oneOf(values);
const keyOf =
  (...kinds: readonly KeyKind[]): Value =>
  (situation) =>
    situation.anyKey(...kinds);
const dateIn =
  (...offsetsMs: readonly number[]): Value =>
  ({ dice, product }) =>
    new Date(product.nowMs + dice.oneOf(offsetsMs)).toISOString();

const elementId: Value = (situation) => {
  const { dice, definitions } = situation;
  const definition = dice.anyOf(definitions);
  return definition === undefined ? 'unknown' : dice.oneOf(situation.modelOf(definition).elements).id;
};

/** The value generators by field name. The first matching pattern wins, and generates each item if the field is a list. */
const VALUES: readonly (readonly [RegExp, Value])[] = [
  [/[pP]rocessInstanceKeys?$/, keyOf('processInstance')],
  [/[pP]rocessDefinitionKey$/, keyOf('processDefinition')],
  [/([eE]lementInstance|[sS]cope|ProcessInstance|after)Key$/, keyOf('elementInstance', 'processInstance')],
  [/^jobKey$/, keyOf('job')],
  [/^userTaskKeys?$/, keyOf('userTask', 'userTask', 'job')],
  [/^(incidentKey|otherIncidentKeys)$/, keyOf('incident')],
  [/^variableKey$/, keyOf('variable')],
  [/^timerKey$/, keyOf('timer')],
  [/^resourceKey$/, keyOf('processDefinition', 'decisionRequirements', 'form', 'resource')],
  [/^formKey$/, keyOf('form')],
  [/^decision(Definition)?Key$/, keyOf('decisionDefinition')],
  [/^decisionRequirementsKey$/, keyOf('decisionRequirements')],
  [/^decisionEvaluationKey$/, keyOf('decisionEvaluation')],
  [/^decisionEvaluationInstanceKey$/, (s) => `${s.anyKey('decisionEvaluation')}-${s.dice.integer(1, 2)}`],
  [/^batchOperationKey$/, keyOf('batchOperation')],
  [/^authorizationKey$/, keyOf('authorization')],
  [/^correlationKey$/, oneOf(CORRELATION_KEYS)],
  [/Key$/, keyOf('processInstance', 'processDefinition', 'job', 'userTask', 'incident', 'batchOperation')],

  [/^(processDefinitionId|bpmnProcessId|processes)$/, oneOf(PROCESS_IDS)],
  [/[eE]lementId$|^scopeId$/, elementId],
  [/^decision(Definition)?Id$/, () => DECISION_ID],
  [/^(type|jobType)$/, oneOf([...JOB_TYPES, ...LISTENER_TYPES])],
  [/^businessId$/, oneOf(BUSINESS_IDS)],
  [/^messageName$/, oneOf(MESSAGE_NAMES)],
  [/^signalName$/, oneOf(SIGNAL_NAMES)],
  [/^errorCode$/, oneOf(ERROR_CODES)],
  [/^variables$/, ({ dice }) => drawVariables(dice, 0.3)],
  [/^fetchVariables?$/, oneOf(VARIABLE_NAMES)],
  [/^name$/, oneOf(CLUSTER_VARIABLE_NAMES)],
  [/^value$/, ({ dice }) => drawValue(dice, 'x')],
  [/^metadata$/, oneOf([{}, { team: 'sales', rank: 2 }, { team: 'Sales', rank: '2' }, { rank: 10.5 }])],
  [/^references$/, oneOf([`camunda.secrets.${SECRET_NAME}`, 'camunda.secrets.MISSING', '../key'])],
  [/^expression$/, oneOf(['=x + 1', '=camunda.vars.env.limit', '=(', 'text'])],

  [/^tenantIds?$/, (situation) => situation.anyTenantId()],
  [/^(usernames?|assignee|candidateUsers|ownerId)$/, oneOf(USERNAMES)],
  [/^(candidateGroups|groups)$/, oneOf(CANDIDATE_GROUPS)],
  [/^groupIds?$/, oneOf(GROUPS.map(({ groupId }) => groupId))],
  [/^roleId$/, oneOf(ROLE_IDS)],
  [/^mappingRuleId$/, () => 'staff'],
  [/^email$/, () => 'someone@example.com'],

  [/^(from|startTime)$/, dateIn(-DAY_MS, -60_000)],
  [/^(to|endTime|expiresAt)$/, dateIn(DAY_MS, 60_000)],
  [/Date$/, dateIn(-1000, 5000, DAY_MS)],
  [/^(timeout|timeToLive|retryBackOff)$/, oneOf([0, 5000, 60_000, DAY_MS])],
  [/^retries$/, oneOf([0, 1, 3])],
  [/^priority$/, oneOf([10, 50, 100, 101])],
  [/^position$/, ({ dice, product }) => dice.anyOf(product.records)?.position ?? 1],
];

/** Generates a value for a field, or returns undefined if no pattern matches its name. */
export function drawFieldValue(situation: Situation, name: string): Json | undefined {
  return VALUES.find(([pattern]) => pattern.test(name))?.[1](situation);
}
