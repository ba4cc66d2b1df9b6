/** Decisions, their requirements graphs, and their evaluations. */
import {
  batchOperationCreatedResult,
  decisionEvaluationInstruction,
  decisionInstanceDeletionBatchOperationRequest,
  evaluateDecisionResult,
  MAX_PAGE_ITEMS,
  operationReferenceRequest,
  text,
  recentPageOf,
  RESOURCES,
} from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { deleteDecisionEvaluationHistory } from '@grevy/gateway/commands/delete-history';
import { perResource, withAllPermissions } from '@grevy/protocol';
import { permissionToRead } from '@grevy/read-model';
import { permissionToCreate } from '@grevy/gateway/commands/create-batch-operation';
import { startBatchOperation } from '../batch-operation-requests.js';
import { NO_CONTENT, ok } from '../response.js';
import { evaluateDecision } from '../decisions/evaluation.js';
import { noSuch } from '../entity.js';
import { jsonBody, optionalJsonBody } from '../http/request-body.js';
import { POSITION_TIMEOUT_MS } from '../limits.js';
import { type Operation, operation } from '../operation.js';
import { found, get, search, SEARCH_DEPTH, searchDepthOf } from '../search.js';
import { xmlOf } from './process-definitions.js';
import { is } from '../conditions.js';

export const DECISION_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/decision-definitions/evaluation',
    summary: 'Evaluate a decision',
    writes: true,
    permission: perResource('DECISION_DEFINITION.CREATE_DECISION_INSTANCE'),
    body: jsonBody(decisionEvaluationInstruction),
    response: ok(evaluateDecisionResult),
    handle: ({ body }, call) => evaluateDecision(body, call),
  }),
  search('decision-definitions', 'Search decisions'),
  get('/decision-definitions/{decisionDefinitionKey}', 'A decision', 'decision-definitions'),
  xml('/decision-definitions/{decisionDefinitionKey}/xml', 'decision-definitions'),
  search('decision-requirements', 'Search decision requirements graphs'),
  get(
    '/decision-requirements/{decisionRequirementsKey}',
    'A decision requirements graph',
    'decision-requirements',
  ),
  xml('/decision-requirements/{decisionRequirementsKey}/xml', 'decision-requirements'),
  operation({
    method: 'POST',
    path: '/decision-instances/search',
    summary: 'Search evaluations of decisions',
    writes: false,
    permission: perResource(permissionToRead('decision-instances')),
    isShared: true,
    query: SEARCH_DEPTH,
    body: optionalJsonBody(RESOURCES['decision-instances'].searchRequest),
    response: ok(recentPageOf(RESOURCES['decision-instances'].searchResult)),
    handle: ({ body, query }, call) =>
      found('decision-instances', { ...body, searchDepth: searchDepthOf(query) }, call),
  }),
  get(
    '/decision-instances/{decisionEvaluationInstanceKey}',
    'An evaluation with its inputs and matched rules',
    'decision-instances',
  ),
  operation({
    method: 'POST',
    path: '/decision-instances/deletion',
    summary: 'Remove all evaluations that a filter lets through from the history',
    writes: true,
    permission: permissionToCreate('DELETE_DECISION_INSTANCE'),
    body: jsonBody(decisionInstanceDeletionBatchOperationRequest),
    response: ok(batchOperationCreatedResult),
    handle: ({ body }, call) =>
      startBatchOperation(call, { batchOperationType: 'DELETE_DECISION_INSTANCE' }, body),
  }),
  operation({
    method: 'POST',
    path: '/decision-instances/{decisionEvaluationKey}/deletion',
    summary: 'Remove an evaluation with all its decisions from the history',
    writes: true,
    permission: deleteDecisionEvaluationHistory.permission,
    body: optionalJsonBody(operationReferenceRequest),
    response: NO_CONTENT,
    handle: async ({ path: { decisionEvaluationKey }, body: { operationReference } }, call) => {
      const readModel = await call.readModel();
      const { items } = await readModel.search(
        'decision-instances',
        {
          filter: is('decisionEvaluationKey', decisionEvaluationKey),
          sort: [],
          page: { kind: 'offset', from: 0, limit: MAX_PAGE_ITEMS },
        },
        withAllPermissions(call.access),
      );
      const tenantId = items[0]?.tenantId;
      if (tenantId === undefined) throw noSuch('decision-instances', decisionEvaluationKey);
      const resourceKey = givenKey(decisionEvaluationKey);
      const definitionIds = items.map((item) => item.decisionDefinitionId);
      await call.send(deleteDecisionEvaluationHistory, {
        resourceKey,
        tenantId,
        definitionIds,
        operationReference,
      });
      await call.reachedBy(readModel, POSITION_TIMEOUT_MS);
    },
  }),
];

function xml(path: string, kind: 'decision-definitions' | 'decision-requirements'): Operation {
  return operation({
    method: 'GET',
    path,
    summary: 'The DMN file',
    permission: perResource(permissionToRead(kind)),
    response: { status: 200, schema: text, contentType: 'text/xml' },
    handle: ({ path: parameters }, call) => xmlOf(kind, Object.values(parameters as object).join(), call),
  });
}
