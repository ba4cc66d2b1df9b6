/**
 * Defines how the explorer generates the administrative requests of a random scenario: those for resources, decisions, global
 * listeners, cluster variables and identities.
 */
import { modelToXml } from '../../../model-language.js';
import { drawProcess } from '../../models/draw-process.js';
import {
  DECISION_ID,
  DOCUMENT_REFERENCE,
  DOCUMENT_TEXT,
  drawVariables,
  LISTENER_TYPES,
} from '../../models/names.js';
import { drawGrant } from '../identity-grants.js';
import { USERNAMES } from '../identity-names.js';
import type { Fields, Intention } from '../intention.js';
import type { Situation } from '../situation.js';

/** The tenant that scenarios create and delete. Nothing runs in it, so its deletion hides no instance from the administrator. */
const SPARE_TENANT_ID = 'spare';

export const ADMINISTRATION_INTENTIONS: readonly Intention[] = [
  { operations: /\{resourceKey\}\/deletion$|^DeleteResource$/, weight: 2, draw: deleteResource },
  { operations: /^DeployProcess$/, weight: 0, draw: deployProcess },
  { operations: /\/decision-definitions\/evaluation$|^EvaluateDecision$/, weight: 2, draw: evaluate },
  { operations: /^(POST|PUT|DELETE) \/global-task-listeners(\/\{id\})?$/, weight: 2, draw: globalListener },
  {
    operations: /^(POST|PUT|DELETE) \/cluster-variables\/(global|tenants)/,
    weight: 2,
    draw: () => ({ name: 'limit' }),
  },
  { operations: / \/documents/, weight: 2, draw: document },
  {
    operations: /\/grevy\/documents/,
    weight: 1,
    draw: () => ({ filter: { isReferenced: false }, page: undefined }),
  },
  {
    operations: /^POST \/tenants$|^DELETE \/tenants\/\{tenantId\}$/,
    weight: 0,
    draw: () => ({ tenantId: SPARE_TENANT_ID }),
  },
  { operations: /^(POST|PUT) \/(users|users\/\{username\}|setup\/user)$/, weight: 0, draw: user },
  {
    operations: /^(POST|PUT) \/authorizations(\/\{\w+\})?$/,
    weight: 0,
    draw: ({ dice }) => drawGrant(dice.random, {}),
  },
  { operations: /\/grevy\/answers$/, weight: 0, draw: questions },
];

function deleteResource(situation: Situation): Fields {
  return { resourceKey: situation.anyKey('processDefinition', 'decisionRequirements', 'form', 'resource') };
}

function deployProcess({ dice }: Situation): Fields {
  return { processes: [{ name: 'legacy.bpmn', definition: modelToXml(drawProcess(dice, 'legacy', [])) }] };
}

function evaluate(situation: Situation): Fields | undefined {
  const { dice, keys } = situation;
  const decision = dice.anyOf(keys.ofKind('decisionDefinition'));
  if (decision === undefined) return undefined;
  const [key, id] = dice.chance(0.5) ? [decision.placeholder, undefined] : [undefined, DECISION_ID];
  return {
    ...{ decisionDefinitionKey: key, decisionKey: key, decisionDefinitionId: id, decisionId: id },
    tenantId: situation.anyTenantId(),
    variables: drawVariables(dice, 0.9),
  };
}

function globalListener({ dice }: Situation): Fields {
  return { id: 'audit', type: dice.oneOf(LISTENER_TYPES) };
}

function document(): Fields {
  return {
    storeId: undefined,
    contentHash: undefined,
    documentId: DOCUMENT_REFERENCE.documentId,
    file: DOCUMENT_TEXT,
  };
}

/** Generates a user whose password equals the username, as for all callers. */
function user({ dice }: Situation): Fields {
  const username = dice.oneOf(USERNAMES);
  return { username, password: username };
}

function questions(situation: Situation): Fields {
  const path = `/process-instances/${situation.anyKey('processInstance')}`;
  return {
    questions: [
      { method: 'GET', path, body: undefined },
      { method: 'POST', path: '/grevy/process-instances/search', body: {} },
    ],
  };
}
