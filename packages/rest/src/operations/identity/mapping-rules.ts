/** Mapping rules, which give memberships and authorizations to tokens by their claims (spec 32 §2, §3). */
import { createMappingRuleRequest, mappingRuleResource, updateMappingRuleRequest } from '@grevy/api';
import { changeMappingRule } from '@grevy/gateway/commands/change-identity';
import { jsonBody } from '../../http/request-body.js';
import { type Operation, operation } from '../../operation.js';
import { created, ok } from '../../response.js';
import { readingOperations } from './reading.js';
import { commandOperation } from '../../command-operation.js';

export const MAPPING_RULE_OPERATIONS: readonly Operation[] = [
  ...readingOperations('MAPPING_RULE'),
  operation({
    method: 'POST',
    path: '/mapping-rules',
    summary: 'Create a mapping rule',
    writes: true,
    permission: 'MAPPING_RULE.CREATE',
    resourceId: ({ body }) => body.mappingRuleId,
    body: jsonBody(createMappingRuleRequest),
    response: created(mappingRuleResource.getResult),
    handle: async ({ body }, call) => {
      await call.send(changeMappingRule, { ...body, intent: 'CREATE' });
      return body;
    },
  }),
  operation({
    method: 'PUT',
    path: '/mapping-rules/{mappingRuleId}',
    summary: 'Update a mapping rule',
    permission: 'MAPPING_RULE.UPDATE',
    resourceId: ({ path }) => path.mappingRuleId,
    body: jsonBody(updateMappingRuleRequest),
    response: ok(mappingRuleResource.getResult),
    handle: async ({ path: { mappingRuleId }, body: { expected, ...body } }, call) => {
      await call.send(changeMappingRule, { ...body, mappingRuleId, expected, intent: 'UPDATE' });
      return { mappingRuleId, ...body };
    },
  }),
  commandOperation({
    method: 'DELETE',
    path: '/mapping-rules/{mappingRuleId}',
    summary: 'Delete a mapping rule',
    command: changeMappingRule,
    permission: 'MAPPING_RULE.DELETE',
    resourceId: ({ path }) => path.mappingRuleId,
    request: ({ path: { mappingRuleId } }) => ({ mappingRuleId, intent: 'DELETE' as const }),
  }),
];
