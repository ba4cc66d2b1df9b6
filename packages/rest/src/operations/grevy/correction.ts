/** Correcting variables for the step with an incident (spec 13 §9.7). */
import { correctionRequest } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { correctVariables } from '@grevy/gateway/commands/correct-variables';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { NO_CONTENT } from '../../response.js';

export const CORRECTION_OPERATION = operation({
  method: 'POST',
  path: '/grevy/incidents/{incidentKey}/correction',
  summary: 'Set variables, and refresh the copies that the step with the incident reads',
  writes: true,
  permission: correctVariables.permission,
  body: jsonBody(correctionRequest),
  response: NO_CONTENT,
  handle: async ({ path, body: { variables = '{}', localVariables = [], operationReference } }, call) => {
    await call.send(correctVariables, {
      incidentKey: givenKey(path.incidentKey),
      variables,
      localVariables: localVariables.map((local) => ({ ...local, scopeKey: givenKey(local.scopeKey) })),
      operationReference,
    });
    return undefined;
  },
});
