/** FEEL expressions, evaluated by the server itself. */
import { expressionEvaluationRequest, expressionEvaluationResult } from '@grevy/api';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import { ok } from '../response.js';
import { clusterVariablesOfTenant } from '../expressions/cluster-variables.js';
import { jsonBody } from '../http/request-body.js';
import { JsonPart } from '../json-value.js';
import { operation } from '../operation.js';
import { invalidArgument } from '../problem.js';

export const EXPRESSION_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/expression/evaluation',
    summary: 'Evaluate a FEEL expression',
    writes: false,
    permission: 'EXPRESSION.EVALUATE',
    body: jsonBody(expressionEvaluationRequest),
    response: ok(expressionEvaluationResult),
    handle: async ({ body: { expression, variables = '{}', tenantId = '' } }, call) => {
      const { gateway } = call.services;
      if (tenantId !== '' && tenantId !== DEFAULT_TENANT_ID) {
        gateway.tenants.ofRequest('EvaluateExpression', tenantId, call.access);
      }
      let outcome = await gateway.reader.run('evaluateExpression', { expression, variables }, call);
      while (outcome.kind === 'needsClusterVariables') {
        const readModel = await call.currentReadModel();
        const clusterVariables = await clusterVariablesOfTenant(
          tenantId || DEFAULT_TENANT_ID,
          readModel,
          call.access,
        );
        outcome = await gateway.reader.run(
          'evaluateExpression',
          { expression, variables, clusterVariables },
          call,
        );
      }
      if (outcome.kind === 'failure') throw invalidArgument(outcome.message);
      const warnings = outcome.warnings.map((message) => ({ message }));
      return { expression, result: new JsonPart(outcome.json), warnings, referencedSecrets: [] };
    },
  }),
];
