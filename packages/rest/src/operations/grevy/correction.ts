/**
 * The REST operations that correct the variables of elements with incidents, and that edit the variables of any scope. Each has a
 * dry run (spec 13 §9.7).
 */
import {
  type CorrectedVariable,
  correctionRequest,
  correctionResult,
  type Read,
  variableEditsRequest,
  variableEditsResult,
  type VariableEditsResult,
} from '@grevy/api';
import { givenKey, UpgradeNotFinishedError } from '@grevy/gateway';
import { correctVariables, correctWithReport } from '@grevy/gateway/commands/correct-variables';
import { CorrectionError, editVariables, type GivenEdit } from '@grevy/gateway/commands/edit-variables';
import { EMPTY_DOCUMENT, rejectionMessage } from '@grevy/protocol';
import { formatCorrectionReason, type OptionSyntax } from '@grevy/protocol/correction-words';
import type { Call } from '../../call.js';
import { editsForEngine } from '../../corrections/expected-values.js';
import { shownChange, shownReport } from '../../corrections/shown-report.js';
import { seesAllValues } from '../../corrections/shown-variables.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { Problem, problemOf } from '../../problem.js';
import { ok, type RestResponse } from '../../response.js';

const JSON_SYNTAX: OptionSyntax = {
  refresh: (names) => `"refresh": ${JSON.stringify(names)}`,
  scope: (elementId) => `"scopeId": ${JSON.stringify(elementId)}`,
  force: '"force": true',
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
      'Edit variables, and refresh the copies that the steps with the incidents read; the status is 204 without a report',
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
  body: Read<typeof correctionRequest>,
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
  const { force = false, refreshCopies: refreshesCopies = false, reportChanges = false } = body;
  const showsAll = isDryRun || body.reportResult === true;
  const correctPlainly = async (): Promise<RestResponse> => {
    const reported = await call.send(correctVariables, request);
    if (!reportChanges || reported === undefined) return undefined;
    const changes: CorrectedVariable[] = [];
    for (const change of reported) changes.push(await shownChange(change, call));
    return { changes };
  };
  const isPlain = !(showsAll || force || refreshesCopies || requested.length > 0);
  // The list of changes from `correctPlainly` omits a variable that was set to its current value. A caller could use that
  // omission to confirm a guess of a masked value. So only callers who see all values unmasked get this list.
  if (isPlain && (!reportChanges || seesAllValues(call))) return correctPlainly();

  // A dry run without changes only lists the editable fields. It is sent with `isForced`, so that a local variable that differs
  // from the variable it was copied from is reported and does not cause a rejection.
  const isEmpty =
    variables === EMPTY_DOCUMENT && localVariables.length + refresh.length + requested.length === 0;
  const isForced = force || (isDryRun && isEmpty);
  const send = (edits: readonly GivenEdit[], isOnlyTried: boolean) =>
    call.send(correctWithReport, { ...request, edits, isForced, refreshesCopies, isDryRun: isOnlyTried });
  const edits = await editsForEngine(requested, 'CORRECT', call, (tried) => send(tried, true));
  const report = await send(edits, isDryRun).catch((error: unknown) => {
    if (isPlain && error instanceof UpgradeNotFinishedError) return undefined;
    throw error;
  });
  if (report === undefined) return correctPlainly();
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
  const send = (edits: readonly GivenEdit[], isOnlyTried: boolean) =>
    call.send(editVariables, {
      elementInstanceKey: givenKey(elementInstanceKey),
      variables: body.variables ?? EMPTY_DOCUMENT,
      edits,
      local: body.local === true,
      ifMissing: body.ifMissing === true,
      refreshesCopies: body.refreshCopies === true,
      isDryRun: isOnlyTried,
      isForced: body.force === true,
      operationReference: body.operationReference,
    });
  const edits = await editsForEngine(body.edits ?? [], 'UPDATE', call, (tried) => send(tried, true));
  const { changes, kept, hasMoreKept, skipped } = await shownReport(
    await send(edits, isDryRun),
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
