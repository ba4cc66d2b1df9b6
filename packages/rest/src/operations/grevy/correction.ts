/** Correcting variables for the steps with incidents (spec 13 §9.7). */
import { type CorrectedVariable, correctionRequest, correctionResult } from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { CorrectionError, correctVariables } from '@grevy/gateway/commands/correct-variables';
import { isPermitted, keyToText, rejectionMessage, type VariableChange } from '@grevy/protocol';
import { formatCorrectionReason, type OptionSyntax } from '@grevy/protocol/correction-words';
import type { Call } from '../../call.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { Problem, problemOf } from '../../problem.js';
import { ok } from '../../response.js';

const JSON_SYNTAX: OptionSyntax = {
  refresh: (names) => `"refresh": ${JSON.stringify(names)}`,
  scope: (elementId) => `"scopeId": ${JSON.stringify(elementId)}`,
};

export const CORRECTION_OPERATION = operation({
  method: 'POST',
  path: '/grevy/incidents/{incidentKey}/correction',
  summary:
    'Set variables, and refresh the copies that the steps with the incidents read; the status is 204 without reportChanges',
  writes: true,
  permission: correctVariables.permission,
  body: jsonBody(correctionRequest),
  response: ok(correctionResult),
  handle: async ({ path, body }, call) => {
    const {
      variables = '{}',
      localVariables = [],
      otherIncidentKeys = [],
      scopeId = '',
      refresh = [],
    } = body;
    const changes = await call
      .send(correctVariables, {
        incidentKey: givenKey(path.incidentKey),
        otherIncidentKeys: otherIncidentKeys.map((key) => givenKey(key)),
        scopeId,
        refresh,
        variables,
        localVariables: localVariables.map((local) => ({ ...local, scopeKey: givenKey(local.scopeKey) })),
        operationReference: body.operationReference,
      })
      .catch((error: unknown) => {
        throw error instanceof CorrectionError ? problemWithReason(error) : error;
      });
    if (body.reportChanges !== true || changes === undefined) return undefined;
    const shown: CorrectedVariable[] = [];
    for (const change of changes) shown.push(await shownChange(change, call));
    return { changes: shown };
  },
});

function problemWithReason(error: CorrectionError): Problem {
  const { status, title } = problemOf(error);
  const { rejectionType, typedReason: reason } = error;
  const detail = rejectionMessage('CORRECT', rejectionType, formatCorrectionReason(reason, JSON_SYNTAX));
  return new Problem(status, title, detail, {}, reason);
}

async function shownChange(change: VariableChange, call: Call): Promise<CorrectedVariable> {
  const { kind, name, elementId, count, hasMoreLostFields } = change;
  // The variables have been changed, so a read model that does not respond must not fail the request.
  const lostFields = await shownFields(change, call).catch(() => undefined);
  return {
    kind,
    name,
    elementId,
    count,
    lostFields: lostFields ?? [],
    hasMoreLostFields: hasMoreLostFields || lostFields === undefined,
  };
}

/** Undefined if the caller may change the variable, but not read it. */
async function shownFields(change: VariableChange, call: Call): Promise<readonly string[] | undefined> {
  const { access } = call;
  const paths = change.lostFields.map(({ path }) => path);
  if (paths.length === 0) return [];
  if (!isPermitted(access.permissions, 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE', change.bpmnProcessId))
    return undefined;
  if (access.maskedVariables.length === 0) return paths.map((path) => path.join('.'));
  const processInstanceKey = keyToText(change.processInstanceKey);
  const readModel = await call.currentReadModel(processInstanceKey);
  return readModel.ask('shown-fields', { processInstanceKey, variableName: change.name, paths }, access);
}
