/** Correcting variables for the steps with incidents (spec 13 §9.7). */
import { correctionRequest } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { correctVariables } from '@grevy/gateway/commands/correct-variables';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { NO_CONTENT } from '../../response.js';

export const CORRECTION_OPERATION = operation({
  method: 'POST',
  path: '/grevy/incidents/{incidentKey}/correction',
  summary: 'Set variables, and refresh the copies that the steps with the incidents read',
  writes: true,
  permission: correctVariables.permission,
  body: jsonBody(correctionRequest),
  response: NO_CONTENT,
  handle: async ({ path, body }, call) => {
    const {
      variables = '{}',
      localVariables = [],
      otherIncidentKeys = [],
      scopeId = '',
      refresh = [],
    } = body;
    await call.send(correctVariables, {
      incidentKey: givenKey(path.incidentKey),
      otherIncidentKeys: otherIncidentKeys.map((key) => givenKey(key)),
      scopeId,
      refresh,
      variables,
      localVariables: localVariables.map((local) => ({ ...local, scopeKey: givenKey(local.scopeKey) })),
      operationReference: body.operationReference,
    });
    return undefined;
  },
});
