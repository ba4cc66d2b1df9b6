/** FEEL expressions, evaluated by the server itself. */
import { expressionEvaluationRequest, expressionEvaluationResult } from '@grevy/api';
import type { ExpressionRequest } from '@grevy/gateway';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import { ok } from '../response.js';
import type { Call } from '../call.js';
import { clusterVariablesOfTenant } from '../expressions/cluster-variables.js';
import { type RunningScope, runningScope, variablesOfScope } from '../expressions/running-scope.js';
import { jsonBody } from '../http/request-body.js';
import { JsonPart } from '../json-value.js';
import { operation } from '../operation.js';
import { invalidArgument } from '../problem.js';

export const EXPRESSION_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/expression/evaluation',
    summary: 'Evaluate a FEEL expression, optionally with the variables of a running scope',
    writes: false,
    permission: 'EXPRESSION.EVALUATE',
    body: jsonBody(expressionEvaluationRequest),
    response: ok(expressionEvaluationResult),
    handle: async ({ body: { expression, variables = '{}', tenantId = '', scopeKey } }, call) => {
      if (tenantId !== '' && tenantId !== DEFAULT_TENANT_ID) {
        call.services.gateway.tenants.ofRequest('EvaluateExpression', tenantId, call.access);
      }
      const scope = scopeKey === undefined ? undefined : await runningScope(scopeKey, call);
      const outcome = await evaluate({ expression, variables }, tenantOf(tenantId, scope), scope, call);
      if (outcome.kind === 'failure') throw invalidArgument(outcome.message);
      const warnings = outcome.warnings.map((message) => ({ message }));
      const referencedSecrets = outcome.secretNames.map((secretName) => ({ storeId: 'default', secretName }));
      return { expression, result: new JsonPart(outcome.json), warnings, referencedSecrets };
    },
  }),
];

/**
 * Returns the tenant for which an expression is evaluated.
 * @throws Problem if the request names a tenant other than its scope's
 */
function tenantOf(requested: string, scope: RunningScope | undefined): string {
  if (scope === undefined) return requested || DEFAULT_TENANT_ID;
  const { tenantId } = scope.instance;
  if (requested === '' || requested === tenantId) return tenantId;
  throw invalidArgument(
    `The scope '${scope.scopeKey}' belongs to the tenant '${tenantId}', not to '${requested}'.`,
  );
}

/** Evaluates an expression. Variables and cluster variables are fetched only when the evaluation turns out to need them. */
async function evaluate(
  given: ExpressionRequest,
  tenantId: string,
  scope: RunningScope | undefined,
  call: Call,
) {
  const instance = scope && {
    processInstanceKey: scope.instance.processInstanceKey,
    businessId: scope.instance.businessId,
  };
  let request: ExpressionRequest = { ...given, scope: instance };
  for (;;) {
    const outcome = await call.services.gateway.reader.run('evaluateExpression', request, call);
    if (outcome.kind === 'value' || outcome.kind === 'failure') return outcome;
    if (outcome.kind === 'needsClusterVariables') {
      const clusterVariables = await clusterVariablesOfTenant(
        tenantId,
        await call.currentReadModel(),
        call.access,
      );
      request = { ...request, clusterVariables };
    } else if (scope !== undefined && instance !== undefined) {
      request = {
        ...request,
        scope: { ...instance, variables: await variablesOfScope(scope, outcome.names, call) },
      };
    }
  }
}
