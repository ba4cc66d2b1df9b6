/** Finds the reasons why a failed step would not see the corrected variables when it is retried (spec 13 §9.7). */
import { documentEntries, EMPTY_DOCUMENT, type JsonText } from '@grevy/protocol';
import type { CorrectionObstacle } from '@grevy/protocol/correction-reason';
import { isFlowNode } from '../../elements/transitions.js';
import { isFinished } from '../../state/job.js';
import { variableOf } from '../../state/variable-scopes.js';
import { type Copy, inputCopiesOf, targetsOf, textOf, valueOf } from '../copies.js';
import { type FailedStep, mayUpdate, scopeOf } from '../failed-step.js';
import type { ChangePlan } from '../plan/change-plan.js';
import type { ChangedScope } from '../plan/changed-scope.js';

/**
 * Finds local copies of variables (mapped inputs and multi-instance items) that would still have their old value when the failed
 * steps are retried. They are reported as an obstacle, because only the client can decide whether that is acceptable.
 * @param checksAll whether to also report outdated copies of variables that the request does not change
 */
export function findOutdatedCopies(plan: ChangePlan, checksAll: boolean): CorrectionObstacle | undefined {
  for (const { context, callers, scopes } of plan.request.steps) {
    const around = [...callers, ...scopes].filter(mayUpdate).flatMap(({ key }) => plan.scopes.get(key) ?? []);
    const { reached, repeatedInputs = [] } = around.at(-1) ?? {};
    const seesStale = [...(reached?.values() ?? []), ...repeatedInputs].some(
      ({ stale }) => stale !== undefined,
    );
    const copies = around.flatMap(({ scope, own, outdated }) => [
      ...own.flatMap(({ name, stale }) => (stale && seesStale ? { name, ...scopeOf(scope), ...stale } : [])),
      ...(checksAll ? outdated : []).map((name) => ({ name, ...scopeOf(scope), isRefreshable: true })),
    ]);
    if (seesStale || copies.length > 0)
      return { kind: 'OUTDATED_COPIES', stepId: context.element.id, copies };
  }
  return undefined;
}

/**
 * Finds the copies that cannot follow, although work that has not started would read them. That includes the next attempt of a
 * job, which any job may need until its worker has finished it.
 */
export function findUnfollowedCopies(plan: ChangePlan): CorrectionObstacle | undefined {
  const { refreshes, given } = plan.request;
  for (const { scope, own } of refreshes === 'ALL' && given.length > 0 ? plan.scopes.values() : []) {
    const { state } = scope.processing;
    const job = state.jobs.get(state.instanceOf(scope.key).jobKey);
    if (job?.value.jobKind === 'BPMN_ELEMENT' && isFinished(job)) continue;
    const copies = own
      .filter((copy) => copy.stale !== undefined && plan.isUsed(copy))
      .map(({ name }) => ({ name, ...scopeOf(scope), isRefreshable: false }));
    if (copies.length > 0) return { kind: 'OUTDATED_COPIES', stepId: scope.element.id, copies };
  }
  return undefined;
}

/** Finds a reason why a failed element would certainly not use the corrected variable value when it is retried. */
export function findFixedObstacle({ request, scopes }: ChangePlan): CorrectionObstacle | undefined {
  for (const step of request.steps) {
    const changed = scopes.get(step.context.key);
    if (changed === undefined) continue;
    const removed = [...step.result.keys()].find(
      (name) => changed.reached.has(name) && !changed.reached.get(name)?.value,
    );
    if (removed !== undefined)
      return { kind: 'RESTORED_RESULT', stepId: step.context.element.id, name: removed };
    const obstacle =
      (step.repeatsActivation ? overwrittenValue(changed, inputCopiesOf(step.context)) : undefined) ??
      appliedOutput(changed, step) ??
      staleJobType(changed, step) ??
      submittedVariable(changed);
    if (obstacle !== undefined) return obstacle;
  }
  return undefined;
}

/**
 * Checks an element that failed during its completion, after its output mappings were applied. Returns an obstacle if those
 * outputs would keep the corrected variable value from taking effect.
 */
function appliedOutput(
  changed: ChangedScope,
  { incident, result }: FailedStep,
): CorrectionObstacle | undefined {
  const { scope: step, reached } = changed;
  const { processing, key } = step;
  const isCompleting = processing.state.instanceOf(key).state === 'ELEMENT_COMPLETING';
  if (!isCompleting || incident.errorType === 'IO_MAPPING_ERROR' || !isFlowNode(step)) return undefined;
  const outputs = targetsOf(step, step.element.outputMappings);
  if (incident.jobKey < 0) {
    const restored = outputs.find(({ name }) => reached.has(name) && result.has(name));
    return restored === undefined
      ? overwrittenValue(changed, outputs)
      : { kind: 'RESTORED_RESULT', stepId: step.element.id, name: restored.name };
  }
  const stale = outputs.find(
    (output) =>
      reached.get(output.name)?.edits === undefined &&
      output.sources.some((name) => reached.has(name)) &&
      valueAfter(changed, output) !== variableOf(processing.state, key, output.name),
  );
  return stale && { kind: 'APPLIED_OUTPUT', stepId: step.element.id, name: stale.name };
}

/**
 * Finds a variable that the correction sets, but that retrying the failed step would overwrite.
 * @param copies the step's local variables that the retry computes again from other variables, as an input mapping does
 */
function overwrittenValue(changed: ChangedScope, copies: readonly Copy[]): CorrectionObstacle | undefined {
  const read = new Set<string>();
  for (const copy of copies) {
    const { name, sources } = copy;
    for (const source of sources) read.add(source);
    const given = changed.reached.get(name);
    if (given?.edits !== undefined && !read.has(name) && valueAfter(changed, copy) !== given.value)
      return { kind: 'RECOMPUTED_COPY', stepId: changed.scope.element.id, name, sources };
  }
  return undefined;
}

function staleJobType(
  { scope, reached, after }: ChangedScope,
  { incident }: FailedStep,
): CorrectionObstacle | undefined {
  const { processing, element } = scope;
  const job = processing.state.jobs.get(incident.jobKey)?.value;
  const type = 'job' in element ? element.job?.type : undefined;
  if (job?.jobKind !== 'BPMN_ELEMENT' || type?.kind !== 'feel') return undefined;
  const source = type.compiled.freeNames.find((name) => reached.has(name));
  if (source === undefined || valueOf(scope, type.compiled, after) === job.type) return undefined;
  return { kind: 'KEPT_JOB_TYPE', stepId: element.id, name: source };
}

function submittedVariable({ scope, reached }: ChangedScope): CorrectionObstacle | undefined {
  const submitted = scope.processing.state.userTasks.ofElement(scope.key)?.change.value.variables;
  const [name] =
    documentEntries(submitted ?? EMPTY_DOCUMENT).find(([each, value]) => {
      const variable = reached.get(each);
      return variable?.edits !== undefined && variable.value !== value;
    }) ?? [];
  return name === undefined ? undefined : { kind: 'SUBMITTED_VARIABLE', stepId: scope.element.id, name };
}

function valueAfter({ scope, after, repeatedInputs }: ChangedScope, copy: Copy): JsonText | undefined {
  const computed = repeatedInputs.find(({ name }) => name === copy.name);
  return copy.isLoopItem ? computed?.value : textOf(scope, copy.compute(after));
}
