/** Builds the report on a planned correction of variables, before any change is written (spec 13 §9.7). */
import { mappedTargetsOf } from '@grevy/bpmn';
import { CAMUNDA_VARIABLE } from '@grevy/feel';
import type {
  CorrectionReport,
  ReportedField,
  ReportedPart,
  ReportedStep,
  ReportedVariable,
} from '@grevy/protocol/correction-report';
import type { VariablePath } from '@grevy/protocol/variable-path';
import { LOOP_COUNTER } from '../../behaviours/activities/loop-input.js';
import type { ElementContext } from '../../elements/element.js';
import { isFlowNode } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { CORRECTION_REPORT } from '../../limits.js';
import type { ChangePlan } from '../plan/change-plan.js';
import { reportedChanges } from './changes.js';
import { inputCopiesOf } from '../copies.js';
import { localValue } from '../parsed-variables.js';
import { expressionsOf } from './evaluated-expressions.js';
import type { FailedStep } from '../failed-step.js';
import { linksOfExpression, linksOfTarget } from '../links.js';
import { originsOf } from '../origins.js';
import type { TargetedEdit } from '../edited-values.js';
import { KeptValues } from './kept-values.js';
import type { ReachedVariable } from '../plan/reached-variables.js';

/** The estimated number of JSON characters that the report needs per variable and per part, besides their values and paths. */
const CHARACTERS_PER_VARIABLE = 200;
const CHARACTERS_PER_PART = 50;

export function reportOn(
  processing: Processing,
  plan: ChangePlan,
  compared: readonly TargetedEdit[],
  skipped: readonly string[] = [],
): string {
  const { steps } = plan.request;
  const variables = new ReportedVariables(processing, plan);
  const kept = new KeptValues(plan);
  const given = plan.applied.flatMap(({ scope, edits = [] }) => edits.map((edit) => ({ scope, edit })));
  const edits = [...given, ...compared].map(({ scope, edit }) => ({
    edit: edit.index,
    part: variables.partOf(scope, edit.path),
  }));
  const shown = steps
    .slice(0, CORRECTION_REPORT.steps)
    .map((step) => reportedStep(step, plan, variables, kept));
  const report: CorrectionReport = {
    changes: reportedChanges(plan.applied),
    ...kept.report(),
    skipped,
    variables: variables.all,
    edits,
    steps: shown,
    hasMoreSteps: steps.length > shown.length,
  };
  return JSON.stringify(report);
}

/**
 * Collects the variables for the report of a variable correction. Each variable is included once, with its whole value. Single
 * fields would not be enough, because masking a field may depend on the other values.
 */
class ReportedVariables {
  readonly all: ReportedVariable[] = [];
  readonly #indexes = new Map<string, number>();
  #freeCharacters: number;

  constructor(
    { environment }: Processing,
    private readonly plan: ChangePlan,
  ) {
    this.#freeCharacters = environment.limits.maxBatchBytes * CORRECTION_REPORT.share;
  }

  /**
   * Adds a variable to the report of a correction, and returns a reference to the value at the given path in it. Returns
   * undefined if the report is full.
   * @param computed the variable's values before and after the correction, if an input mapping computes it and it is not stored
   */
  partOf(
    scope: ElementContext,
    [name, ...path]: VariablePath,
    computed?: ReachedVariable,
  ): ReportedPart | undefined {
    const id = JSON.stringify([scope.key, name, computed !== undefined]);
    this.#freeCharacters -= CHARACTERS_PER_PART + JSON.stringify(path).length;
    if (this.#freeCharacters < 0) return undefined;
    const known = this.#indexes.get(id);
    if (known !== undefined) return { variable: known, path };
    const reached = computed ?? this.plan.scopes.get(scope.key)?.own.find((each) => each.name === name);
    const before = (reached === undefined ? localValue(scope, name) : reached.previous) ?? null;
    const after = reached === undefined ? before : (reached.value ?? reached.uncovered ?? null);
    const paths = reached?.stale === undefined ? (reached?.parts.map((part) => part.path) ?? []) : [];
    const length =
      CHARACTERS_PER_VARIABLE +
      JSON.stringify(paths).length +
      (before?.length ?? 0) +
      (after === before ? 0 : (after?.length ?? 0));
    if (length > this.#freeCharacters) return undefined;
    this.#freeCharacters -= length;
    this.#indexes.set(id, this.all.length);
    const { key: scopeKey, element, value } = scope;
    const { bpmnProcessId, processInstanceKey } = value;
    this.all.push({
      name,
      scopeKey,
      elementId: element.id,
      bpmnProcessId,
      processInstanceKey,
      before,
      ...(after !== before && { after }),
      reached: paths,
    });
    return { variable: this.all.length - 1, path };
  }
}

function reportedStep(
  step: FailedStep,
  plan: ChangePlan,
  variables: ReportedVariables,
  kept: KeptValues,
): ReportedStep {
  const { incident, context, scopes, callers } = step;
  const { state } = context.processing;
  const changed = plan.scopes.get(context.key);
  let isIncomplete = false;
  const limited = <Item, Part>(
    items: readonly Item[],
    partOf: (item: Item) => Part | undefined,
  ): readonly Part[] => {
    const parts = items.slice(0, CORRECTION_REPORT.partsOfStep).flatMap((item) => partOf(item) ?? []);
    isIncomplete ||= parts.length < items.length;
    return parts;
  };
  const seen = (path: VariablePath): ReportedPart | undefined => {
    const [name] = path;
    const computed = changed?.repeatedInputs.findLast((input) => input.name === name);
    const owner =
      changed?.reached.get(name)?.scope ?? scopes.findLast((scope) => localValue(scope, name) !== undefined);
    return variables.partOf(computed?.scope ?? owner ?? scopes[0] ?? context, path, computed);
  };

  const reads = readsOf(step);
  const origins = reads.flatMap(({ path, isMapped }) =>
    originsOf([...callers, ...scopes], path)
      .filter(
        ({ scope, path: [name] }) =>
          name !== CAMUNDA_VARIABLE && (scope !== context || step.result.has(name)),
      )
      .map((origin) => ({ ...origin, input: isMapped ? path : [] })),
  );
  kept.addDiverged(origins);
  const ownCopies = inputCopiesOf(context).map(({ name }): VariablePath => [name]);
  const reached = [...(changed?.reached.values() ?? [])].flatMap(({ name, parts }) =>
    parts.map(({ path }): VariablePath => [name, ...path]),
  );
  const unmapped = reads.flatMap(({ path, isMapped }) => (isMapped ? [] : [path]));
  const inputs = limited([...ownCopies, ...unmapped, ...reached], seen);
  const fields = limited(origins, ({ scope, path, input, dataSteps }): ReportedField | undefined => {
    const part = variables.partOf(scope, path);
    return part && { ...part, input, namedSteps: part.path.length - dataSteps };
  });
  const copies = limited(copiesSeenBy(step), ([scope, name]) => variables.partOf(scope, [name]));
  return {
    incidentKey: step.incidentKey,
    elementId: context.element.id,
    elementInstanceKey: context.key,
    jobType: state.jobs.get(incident.jobKey)?.value.type ?? '',
    inputs,
    fields,
    copies,
    isIncomplete,
  };
}

interface StepRead {
  readonly path: VariablePath;
  /** Whether the path is the target of one of the step's input mappings. */
  readonly isMapped: boolean;
}

/**
 * Lists what a step reads according to the model. A worker or a decision without input mappings may read every visible variable.
 */
function readsOf({ incident, context, scopes }: FailedStep): readonly StepRead[] {
  const { processing, element, key } = context;
  const isCompleting = processing.state.instanceOf(key).state === 'ELEMENT_COMPLETING';
  const node = isFlowNode(context) ? context.element : undefined;
  const mapped = mappedTargetsOf(node?.inputMappings).flatMap((target) =>
    linksOfTarget(target).map(({ at }): VariablePath => [target.name, ...at]),
  );
  const evaluated = [
    ...(incident.jobKey < 0 ? expressionsOf(element).flatMap(linksOfExpression) : []),
    ...(isCompleting ? mappedTargetsOf(node?.outputMappings).flatMap(linksOfTarget) : []),
  ].filter(
    ({ source: [name], isInFilter }) =>
      name !== CAMUNDA_VARIABLE &&
      (!isInFilter || scopes.some((scope) => localValue(scope, name) !== undefined)),
  );
  const readsCase = mapped.some((path) =>
    originsOf(scopes, path).some((origin) => origin.path[0] !== CAMUNDA_VARIABLE),
  );
  const readsAll = !readsCase && (evaluated.length === 0 || 'calledDecision' in element);
  const visible = readsAll
    ? scopes
        .toReversed()
        .flatMap((scope) => processing.state.localVariables(scope.key).map(({ name }) => name))
    : [];
  const isTarget = (name: string) => node?.inputMappings?.targets.some((target) => target.name === name);
  const names = [...new Set(visible)].filter((name) => name !== LOOP_COUNTER && isTarget(name) !== true);
  const reads = [
    ...evaluated.map(({ source }) => ({ path: source, isMapped: false })),
    ...mapped.map((path) => ({ path, isMapped: true })),
    ...names.map((name): StepRead => ({ path: [name], isMapped: false })),
  ];
  return [...new Map(reads.map((read) => [JSON.stringify(read.path), read])).values()];
}

/**
 * Returns the editable local variables that a failed element sees, each with its scope, innermost scope first. These are the
 * copies that input mappings have made, and the variables that a worker has stored on the element.
 */
function copiesSeenBy({
  context,
  scopes,
  result,
  repeatsActivation,
}: FailedStep): readonly (readonly [ElementContext, string])[] {
  const hidden = new Set([LOOP_COUNTER, ...result.keys()]);
  return scopes.toReversed().flatMap((scope) => {
    const copies = new Set(inputCopiesOf(scope).map(({ name }) => name));
    const names = scope.processing.state.localVariables(scope.key).map(({ name }) => name);
    // If the retry activates the failed element again, its input mappings recompute its local variables, so editing those would
    // have no effect.
    const isEditable = (name: string) => (scope === context ? !repeatsActivation : copies.has(name));
    const seen = names.filter((name) => !hidden.has(name) && isEditable(name));
    for (const name of names) hidden.add(name);
    return seen.map((name) => [scope, name] as const);
  });
}
