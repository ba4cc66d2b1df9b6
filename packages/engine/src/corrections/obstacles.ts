/** Finds the obstacles that would keep a correction from the retried step. */
import { documentEntries, EMPTY_DOCUMENT, type IncidentValue } from '@grevy/protocol';
import type { CorrectionObstacle } from '@grevy/protocol/correction-reason';
import type { ElementContext } from '../elements/element.js';
import { isFlowNode } from '../elements/transitions.js';
import { ownEventTrigger } from '../state/stored-triggers.js';
import { variableOf } from '../state/variable-scopes.js';
import { type Copy, inputCopiesOf, targetsOf, textOf, valueOf } from './copies.js';
import { type CorrectedVariables, type ScopeView, withCorrections } from './corrected-scope.js';
import { type FailedStep, scopeOf } from './failed-step.js';
import { parsedVariablesOf } from './parsed-variables.js';

/** The sender can override these, because they rest on a guess. */
export function findGuessedObstacle(
  { context: step, repeatsActivation }: FailedStep,
  around: ScopeView,
  corrected: CorrectedVariables,
): CorrectionObstacle | undefined {
  return (
    reorderedLoop(step, step, around) ??
    staleCopies(step, corrected) ??
    emptiedCopy(step, corrected) ??
    (repeatsActivation ? repeatedItem(step, around, corrected) : undefined)
  );
}

/** With one of these, the retry would certainly not use the correction. */
export function findFixedObstacle(
  { context: step, incident, repeatsActivation }: FailedStep,
  corrected: CorrectedVariables,
): CorrectionObstacle | undefined {
  return (
    (repeatsActivation ? overwrittenValue(step, inputCopiesOf(step), corrected) : undefined) ??
    appliedOutput(step, incident, corrected) ??
    staleJobType(step, incident, corrected) ??
    submittedVariable(step, corrected)
  );
}

/** A sequential loop takes its later items by position, even if the item of this scope stays or is given. */
export function reorderedLoop(
  step: ElementContext,
  scope: ElementContext,
  around: ScopeView,
): CorrectionObstacle | undefined {
  const item = inputCopiesOf(scope).find(
    ({ sources, mayRepeatItems }) =>
      sources.some((name) => around.corrected.has(name)) && mayRepeatItems?.(around.after) === true,
  );
  return item && { kind: 'KEPT_LOOP_ITEM', stepId: step.element.id, name: item.name };
}

function staleCopies(step: ElementContext, corrected: CorrectedVariables): CorrectionObstacle | undefined {
  const copies = [...corrected].flatMap(
    ([name, { value, scope, isRefreshable = false, isMovedItem = false }]) =>
      value === undefined
        ? { name, ...scopeOf(scope), isRefreshable, ...(isMovedItem && { isMovedItem }) }
        : [],
  );
  return copies.length === 0 ? undefined : { kind: 'OUTDATED_COPIES', stepId: step.element.id, copies };
}

function emptiedCopy(step: ElementContext, corrected: CorrectedVariables): CorrectionObstacle | undefined {
  for (const [name, { emptiedBy: variable }] of corrected)
    if (variable !== undefined) return { kind: 'DROPPED_FIELD', stepId: step.element.id, name, variable };
  return undefined;
}

function repeatedItem(
  step: ElementContext,
  around: ScopeView,
  corrected: CorrectedVariables,
): CorrectionObstacle | undefined {
  const item = inputCopiesOf(step).find(
    ({ isLoopItem, sources }) => isLoopItem && sources.some((name) => corrected.has(name)),
  );
  const keepsItems = step.processing.state.inputCollections.has(step.value.flowScopeKey);
  if (
    item &&
    (keepsItems ? item.compute(around.after) === undefined : item.hasMoved?.(around.after) === true)
  )
    return { kind: 'KEPT_LOOP_ITEM', stepId: step.element.id, name: item.name };
  return undefined;
}

/** The output mappings have succeeded if a later part of the completion has failed. */
function appliedOutput(
  step: ElementContext,
  { errorType, jobKey }: IncidentValue,
  corrected: CorrectedVariables,
): CorrectionObstacle | undefined {
  const { processing, key } = step;
  const isCompleting = processing.state.instanceOf(key).state === 'ELEMENT_COMPLETING';
  if (!isCompleting || errorType === 'IO_MAPPING_ERROR' || !isFlowNode(step)) return undefined;
  const outputs = targetsOf(step, step.element.outputMappings);
  if (jobKey < 0) {
    const result = documentEntries(ownEventTrigger(processing.state, key)?.variables ?? EMPTY_DOCUMENT);
    const restored = outputs.find(
      ({ name }) => corrected.has(name) && result.some(([each]) => each === name),
    );
    return restored === undefined
      ? overwrittenValue(step, outputs, corrected)
      : { kind: 'RESTORED_RESULT', stepId: step.element.id, name: restored.name };
  }
  const stale = outputs.find(
    (output) =>
      corrected.get(output.name)?.isGiven !== true &&
      output.sources.some((name) => corrected.has(name)) &&
      valueAfter(step, output, corrected) !== variableOf(processing.state, key, output.name),
  );
  return stale && { kind: 'APPLIED_OUTPUT', stepId: step.element.id, name: stale.name };
}

/** @param copies the copies that the retry computes again */
function overwrittenValue(
  step: ElementContext,
  copies: readonly Copy[],
  corrected: CorrectedVariables,
): CorrectionObstacle | undefined {
  const read = new Set<string>();
  for (const copy of copies) {
    for (const name of copy.sources) read.add(name);
    const given = corrected.get(copy.name);
    if (given?.isGiven !== true || read.has(copy.name) || valueAfter(step, copy, corrected) === given.value)
      continue;
    return { kind: 'RECOMPUTED_COPY', stepId: step.element.id, name: copy.name, sources: copy.sources };
  }
  return undefined;
}

function staleJobType(
  step: ElementContext,
  { jobKey }: IncidentValue,
  corrected: CorrectedVariables,
): CorrectionObstacle | undefined {
  const { processing, element, key } = step;
  const job = processing.state.jobs.get(jobKey)?.value;
  const type = 'job' in element ? element.job?.type : undefined;
  if (job?.jobKind !== 'BPMN_ELEMENT' || type?.kind !== 'feel') return undefined;
  const source = type.compiled.freeNames.find((name) => corrected.has(name));
  const variables = withCorrections(corrected, parsedVariablesOf(processing, key));
  if (source === undefined || valueOf(step, type.compiled, variables) === job.type) return undefined;
  return { kind: 'KEPT_JOB_TYPE', stepId: element.id, name: source };
}

function submittedVariable(
  { processing, element, key }: ElementContext,
  corrected: CorrectedVariables,
): CorrectionObstacle | undefined {
  const submitted = processing.state.userTasks.ofElement(key)?.change.value.variables ?? EMPTY_DOCUMENT;
  const [name] =
    documentEntries(submitted).find(([each, value]) => {
      const variable = corrected.get(each);
      return variable?.isGiven === true && variable.value !== value;
    }) ?? [];
  return name === undefined ? undefined : { kind: 'SUBMITTED_VARIABLE', stepId: element.id, name };
}

function valueAfter(step: ElementContext, copy: Copy, corrected: CorrectedVariables): string | undefined {
  return textOf(step, copy.compute(withCorrections(corrected, parsedVariablesOf(step.processing, step.key))));
}
