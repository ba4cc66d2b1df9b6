/** Finds the obstacles that would keep a correction from the retried step. The texts name variables but no values, which may be masked. */
import { documentEntries, EMPTY_DOCUMENT, type IncidentValue } from '@grevy/protocol';
import { variablesOf } from '../behaviours/variables/expressions.js';
import type { ElementContext } from '../elements/element.js';
import { isFlowNode } from '../elements/transitions.js';
import { variableOf } from '../state/variable-scopes.js';
import { type Copy, inputCopiesOf, targetsOf, textOf, valueOf } from './copies.js';
import { type CorrectedVariables, type ScopeView, withCorrections } from './corrected-scope.js';
import { type FailedStep, formatScope } from './failed-step.js';

export function findObstacle(
  { context: step, incident, repeatsActivation }: FailedStep,
  around: ScopeView,
  corrected: CorrectedVariables,
): string | undefined {
  return (
    staleCopies(corrected) ??
    (repeatsActivation ? repeatedInput(step, around, corrected) : undefined) ??
    appliedOutput(step, incident, corrected) ??
    staleJobType(step, incident, corrected) ??
    submittedVariable(step, corrected)
  );
}

/** The monitor reads the names and the flags from this text, and lets the operator choose. */
function staleCopies(corrected: CorrectedVariables): string | undefined {
  const stale = [...corrected].filter(([, { value }]) => value === undefined);
  if (stale.length === 0) return undefined;
  const names = stale.map(([name, { scope }]) => `'${name}' of ${formatScope(scope)}`);
  const flags = stale.flatMap(([name, { isRefreshable }]) =>
    isRefreshable === true ? `--refresh ${name}` : [],
  );
  const alternative =
    flags.length > 0
      ? `compute them again with ${flags.join(' ')} ("refresh" in the API)`
      : 'set them in their scopes and retry without one';
  return (
    `these local variables may be outdated, and cannot be refreshed safely: ${names.join(', ')}. ` +
    `Add their values to the correction, or ${alternative}`
  );
}

function repeatedInput(
  step: ElementContext,
  around: ScopeView,
  corrected: CorrectedVariables,
): string | undefined {
  const copies = inputCopiesOf(step);
  const item = copies.find(
    ({ isLoopItem, sources }) => isLoopItem && sources.some((name) => corrected.has(name)),
  );
  const keepsItems = step.processing.state.inputCollections.has(step.value.flowScopeKey);
  if (keepsItems && item !== undefined && item.compute(around.after) === undefined)
    return `the loop would keep its item '${item.name}'. Correct the collection without adding, removing or reordering items`;
  return overwrittenValue(step, copies, corrected);
}

/** The output mappings have succeeded if a later part of the completion has failed. */
function appliedOutput(
  step: ElementContext,
  { errorType, jobKey }: IncidentValue,
  corrected: CorrectedVariables,
): string | undefined {
  const { processing, key } = step;
  const isCompleting = processing.state.instanceOf(key).state === 'ELEMENT_COMPLETING';
  if (!isCompleting || errorType === 'IO_MAPPING_ERROR' || !isFlowNode(step)) return undefined;
  const outputs = targetsOf(step, step.element.outputMappings);
  if (jobKey < 0) {
    const result = documentEntries(processing.state.ownEventTrigger(key)?.variables ?? EMPTY_DOCUMENT);
    const restored = outputs.find(
      ({ name }) => corrected.has(name) && result.some(([each]) => each === name),
    );
    return restored === undefined
      ? overwrittenValue(step, outputs, corrected)
      : `the retry would compute '${restored.name}' again from the stored result. Restart the element with a modification`;
  }
  const stale = outputs.find(
    (output) =>
      corrected.get(output.name)?.isGiven !== true &&
      output.sources.some((name) => corrected.has(name)) &&
      valueAfter(step, output, corrected) !== variableOf(processing.state, key, output.name),
  );
  return (
    stale &&
    `an output mapping has already computed '${stale.name}' from a corrected variable. Add its value to the correction`
  );
}

/** @param copies the copies that the retry computes again */
function overwrittenValue(
  step: ElementContext,
  copies: readonly Copy[],
  corrected: CorrectedVariables,
): string | undefined {
  const read = new Set<string>();
  for (const copy of copies) {
    for (const name of copy.sources) read.add(name);
    const given = corrected.get(copy.name);
    if (given?.isGiven !== true || read.has(copy.name) || valueAfter(step, copy, corrected) === given.value)
      continue;
    const sources = copy.sources.map((name) => `'${name}'`).join(', ') || 'the model';
    return `the retry would compute '${copy.name}' again. Correct its source instead: ${sources}`;
  }
  return undefined;
}

function staleJobType(
  step: ElementContext,
  { jobKey }: IncidentValue,
  corrected: CorrectedVariables,
): string | undefined {
  const { processing, element, key } = step;
  const job = processing.state.jobs.get(jobKey)?.value;
  const type = 'job' in element ? element.job?.type : undefined;
  if (job?.jobKind !== 'BPMN_ELEMENT' || type?.kind !== 'feel') return undefined;
  const source = type.compiled.freeNames.find((name) => corrected.has(name));
  const variables = withCorrections(corrected, variablesOf(processing, key));
  if (source === undefined || valueOf(step, type.compiled, variables) === job.type) return undefined;
  return `its job keeps the type that was computed from '${source}'. Set the variable, and restart the element with a modification`;
}

function submittedVariable(
  { processing, key }: ElementContext,
  corrected: CorrectedVariables,
): string | undefined {
  const submitted = processing.state.userTasks.ofElement(key)?.change.value.variables ?? EMPTY_DOCUMENT;
  const [name] =
    documentEntries(submitted).find(([each, value]) => {
      const variable = corrected.get(each);
      return variable?.isGiven === true && variable.value !== value;
    }) ?? [];
  return (
    name &&
    `its listener reads '${name}' as it was submitted with the task. Let the listener deny that change, or restart the task with a modification`
  );
}

function valueAfter(step: ElementContext, copy: Copy, corrected: CorrectedVariables): string | undefined {
  return textOf(step, copy.compute(withCorrections(corrected, variablesOf(step.processing, step.key))));
}
