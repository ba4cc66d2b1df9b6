/**
 * The REST operations that correct the variables of elements with incidents, and that edit the variables of any scope. Each has a
 * dry run (spec 13 §9.7).
 */
import {
  caseChecksRequest,
  caseChecksResult,
  type CorrectionPreview,
  correctionRequest,
  correctionResult,
  type Read,
  variableEditsRequest,
  variableEditsResult,
  type VariableEditsResult,
} from '@grevy/api';
import { givenKey } from '@grevy/gateway';
import { correctVariables } from '@grevy/gateway/commands/correct-variables';
import { CorrectionError, editVariables, type GivenEdit } from '@grevy/gateway/commands/edit-variables';
import { EMPTY_DOCUMENT, rejectionMessage } from '@grevy/protocol';
import { formatCorrectionReason, type OptionSyntax } from '@grevy/protocol/correction-words';
import type { Call } from '../../call.js';
import { editsForEngine } from '../../corrections/expected-values.js';
import { shownReport } from '../../corrections/shown-report.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { Problem, problemOf } from '../../problem.js';
import { ok, type RestResponse } from '../../response.js';

const JSON_SYNTAX: OptionSyntax = {
  refresh: (names) => `"refresh": ${JSON.stringify(names)}`,
  scope: (elementId) => `"scopeId": ${JSON.stringify(elementId)}`,
  force: '"force": true',
  noRefresh: '"refreshCopies": false',
  set: (path) => `"edits": [{"path": ${JSON.stringify(path)}, "value": VALUE}]`,
  skipRow: (loopId) =>
    `POST /v2/grevy/element-instances/KEY/row-skip {"loopId": ${JSON.stringify(loopId)}, "path": ROW}`,
};

/** A dry run changes nothing, but evaluates expressions with unmasked variables. So it needs the permission of the change. */
const CHANGE = { method: 'POST', writes: true, permission: correctVariables.permission } as const;
const CORRECTION = { ...CHANGE, body: jsonBody(correctionRequest), response: ok(correctionResult) };
const EDITS = { ...CHANGE, body: jsonBody(variableEditsRequest), response: ok(variableEditsResult) };

export const CORRECTION_OPERATIONS = [
  operation({
    ...CORRECTION,
    path: '/grevy/incidents/{incidentKey}/correction',
    summary:
      'Edit variables, and refresh their copies for the steps with the incidents; the status is 204 without a report',
    handle: ({ path, body }, call) => correct(path.incidentKey, body, false, call).catch(throwWithReason),
  }),
  operation({
    ...CORRECTION,
    path: '/grevy/incidents/{incidentKey}/correction/dry-run',
    summary:
      'Show the inputs of the failed steps before and after a correction, and the fields that they read',
    handle: ({ path, body }, call) => correct(path.incidentKey, body, true, call).catch(throwWithReason),
  }),
  operation({
    ...CHANGE,
    path: '/grevy/incidents/correction/dry-run',
    summary:
      'Say for many cases at once which copies would keep an old value if their failed steps were retried',
    body: jsonBody(caseChecksRequest),
    response: ok(caseChecksResult),
    handle: async ({ body }, call) => {
      const items = body.cases.map(async ({ incidentKey, otherIncidentKeys }) => {
        const { changes, kept, hasMoreKept } = (await correct(
          incidentKey,
          { otherIncidentKeys },
          true,
          call,
        )) as CorrectionPreview;
        return { changes, kept, hasMoreKept };
      });
      return { items: await Promise.all(items).catch(throwWithReason) };
    },
  }),
  operation({
    ...EDITS,
    path: '/grevy/element-instances/{elementInstanceKey}/variable-edits',
    summary: 'Edit the variables of an element or process instance by path, and say what keeps an old value',
    handle: ({ path, body }, call) => edit(path.elementInstanceKey, body, false, call).catch(throwWithReason),
  }),
  operation({
    ...EDITS,
    path: '/grevy/element-instances/{elementInstanceKey}/variable-edits/dry-run',
    summary: 'Say what edits of variables would change, and what would keep an old value',
    handle: ({ path, body }, call) => edit(path.elementInstanceKey, body, true, call).catch(throwWithReason),
  }),
];

async function correct(
  incidentKey: string,
  body: Partial<Read<typeof correctionRequest>>,
  isDryRun: boolean,
  call: Call,
): Promise<RestResponse> {
  const { variables = EMPTY_DOCUMENT, localVariables = [], refresh = [], edits: requested = [] } = body;
  const request = {
    incidentKey: givenKey(incidentKey),
    otherIncidentKeys: (body.otherIncidentKeys ?? []).map((key) => givenKey(key)),
    scopeId: body.scopeId ?? '',
    refresh,
    variables,
    localVariables: localVariables.map((local) => ({ ...local, scopeKey: givenKey(local.scopeKey) })),
    operationReference: body.operationReference,
  };
  const { force = false, refreshCopies: refreshesCopies = true, reportChanges = false } = body;
  const showsAll = isDryRun || body.reportResult === true;

  // A dry run without changes only lists the editable fields. It is sent with `isForced`, so that a local variable that differs
  // from the variable it was copied from is reported and does not cause a rejection.
  const isEmpty =
    variables === EMPTY_DOCUMENT && localVariables.length + refresh.length + requested.length === 0;
  const send = (edits: readonly GivenEdit[], isOnlyTried: boolean, isForced: boolean) =>
    call.send(correctVariables, { ...request, edits, isForced, refreshesCopies, isDryRun: isOnlyTried });
  const edits = await editsForEngine(requested, 'CORRECT', call, (tried) => send(tried, true, true));
  const report = await send(edits, isDryRun, force || (isDryRun && isEmpty));
  if (!showsAll && !reportChanges) return undefined;
  const { skipped: _, ...result } = await shownReport(report, body, isDryRun, call);
  return showsAll ? result : { changes: result.changes };
}

async function edit(
  elementInstanceKey: string,
  body: Read<typeof variableEditsRequest>,
  isDryRun: boolean,
  call: Call,
): Promise<VariableEditsResult> {
  const send = (edits: readonly GivenEdit[], isOnlyTried: boolean, isForced: boolean) =>
    call.send(editVariables, {
      elementInstanceKey: givenKey(elementInstanceKey),
      variables: body.variables ?? EMPTY_DOCUMENT,
      edits,
      local: body.local === true,
      ifMissing: body.ifMissing === true,
      refreshesCopies: body.refreshCopies !== false,
      isDryRun: isOnlyTried,
      isForced,
      operationReference: body.operationReference,
    });
  const edits = await editsForEngine(body.edits ?? [], 'UPDATE', call, (tried) => send(tried, true, true));
  const { changes, kept, hasMoreKept, skipped } = await shownReport(
    await send(edits, isDryRun, body.force === true),
    body,
    isDryRun,
    call,
  );
  return { changes, kept, hasMoreKept, skipped };
}

function throwWithReason(error: unknown): never {
  if (!(error instanceof CorrectionError)) throw error;
  const { status, title } = problemOf(error);
  const { intent, rejectionType, typedReason: reason } = error;
  const detail = rejectionMessage(intent, rejectionType, formatCorrectionReason(reason, JSON_SYNTAX));
  throw new Problem(status, title, detail, {}, reason);
}
