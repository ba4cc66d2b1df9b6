/**
 * Turns the engine's report on a variable correction into a REST response. The response must reveal nothing about masked values
 * (spec 13 §9.7).
 */
import type { CorrectedVariable, CorrectionPreview, VariableEditsResult } from '@grevy/api';
import { keyToText, type VariableChange } from '@grevy/protocol';
import type { CorrectionReport, ReportedChange } from '@grevy/protocol/correction-report';
import { formatVariablePath } from '@grevy/protocol/variable-path';
import type { Call } from '../call.js';
import { guessedVariables } from './guessed-variables.js';
import { shownStep } from './shown-steps.js';
import { mayRead, seesAllValues, type SentValues, shownVariables } from './shown-variables.js';

export async function shownReport(
  report: CorrectionReport,
  request: SentValues,
  isDryRun: boolean,
  call: Call,
): Promise<CorrectionPreview & VariableEditsResult> {
  const variables = await shownVariables(report.variables, request, call).catch((error: unknown) => {
    // After a real run the variables have already changed, so an unavailable read model must not fail the request.
    if (isDryRun) throw error;
    return [];
  });
  // An edit of a masked value is reported as a change even if it sets the value that is already stored. Otherwise a caller could
  // use dry runs to test guesses at that value.
  const guessed = seesAllValues(call) ? [] : guessedVariables(report, variables, request);
  const hidesEquality = guessed.length > 0;
  const changes: CorrectedVariable[] = [];
  for (const change of report.changes) {
    const mayConfirm =
      change.kind === 'REFRESHED'
        ? hidesEquality
        : guessed.some((name) => (name ?? change.name) === change.name);
    const count = mayConfirm ? change.count : change.changedCount;
    if (count > 0) changes.push(await shownChange({ ...change, count }, call));
  }
  const kept = report.kept.flatMap(
    ({ scopeKey, changedScopeKey = scopeKey, count, changedCount, ...value }) =>
      hidesEquality || changedCount > 0
        ? {
            ...value,
            rows: hidesEquality && value.kind === 'RESULT' ? undefined : value.rows,
            isReturned: value.isReturned,
            isFinished: value.isFinished,
            isUncertain: hidesEquality && value.kind === 'RESULT' ? true : value.isUncertain,
            scopeKey: keyToText(hidesEquality ? scopeKey : changedScopeKey),
            count: hidesEquality ? count : changedCount,
          }
        : [],
  );
  const steps = report.steps.map((step) => shownStep(step, variables, hidesEquality));
  const { hasMoreKept, hasMoreSteps, skipped } = report;
  return { changes, kept, hasMoreKept, skipped, steps, hasMoreSteps };
}

export async function shownChange(
  change: Omit<ReportedChange, 'changedCount'>,
  call: Call,
): Promise<CorrectedVariable> {
  const { kind, name, path, elementId, count, hasMoreLostFields } = change;
  const lostFields = await shownFields(change, call).catch(() => undefined);
  return {
    kind,
    name,
    path: path && formatVariablePath(path),
    elementId,
    count,
    lostFields: lostFields ?? [],
    hasMoreLostFields: hasMoreLostFields || lostFields === undefined,
  };
}

/**
 * Returns the paths of the fields that the change has dropped, or undefined if the caller may change the variable but not read
 * it.
 */
async function shownFields(
  change: Omit<VariableChange, 'kind'>,
  call: Call,
): Promise<readonly string[] | undefined> {
  const { access } = call;
  const paths = change.lostFields.map(({ path }) => path);
  if (paths.length === 0) return [];
  if (!mayRead(call, change.bpmnProcessId)) return undefined;
  if (access.maskedVariables.length === 0) return paths.map((path) => path.join('.'));
  const processInstanceKey = keyToText(change.processInstanceKey);
  const readModel = await call.currentReadModel(processInstanceKey);
  return readModel.ask('shown-fields', { processInstanceKey, variableName: change.name, paths }, access);
}
