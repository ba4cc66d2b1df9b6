/**
 * Detects a correction that creates a new variable by mistake, when the user meant to change an existing variable or a field of
 * the failed step's inputs. The retry would then still use the old value (spec 13 §9.7).
 */
import { jsonString, MAX_PATH_STEPS, NO_KEY } from '@grevy/protocol';
import type { CorrectionReason } from '@grevy/protocol/correction-reason';
import type { JsonTree } from '@grevy/protocol/json-tree';
import { formatVariablePath, type PathStep, type VariablePath } from '@grevy/protocol/variable-path';
import type { ElementContext } from '../../elements/element.js';
import { isFlowNode } from '../../elements/transitions.js';
import { variableOf } from '../../state/variable-scopes.js';
import { type Copy, inputCopiesOf, readsOuter } from '../copies.js';
import { type FailedStep, mayUpdate } from '../failed-step.js';
import { localValue, treeOf } from '../parsed-variables.js';
import type { ChangePlan } from '../plan/change-plan.js';

type Holder = Omit<Extract<CorrectionReason, { kind: 'FIELD_OF_INPUT' }>, 'kind' | 'stepId' | 'name'>;

/**
 * Finds a new variable that is probably a mistake.
 * @param hasScopeId whether the request says where its variables belong
 */
export function findStrayVariable(plan: ChangePlan, hasScopeId: boolean): CorrectionReason | undefined {
  for (const { scope, name, previous, edits } of plan.request.given) {
    if (previous !== undefined) continue;
    const hasScope = hasScopeId || edits.some(({ scopeKey }) => scopeKey !== NO_KEY);
    const variable = new StrayVariable(name, plan.request.maskedVariables.length > 0);
    for (const step of plan.request.steps) {
      const { context, callers, scopes, result } = step;
      const isKnown =
        variableOf(context.processing.state, context.key, name) !== undefined ||
        result.has(name) ||
        scopes.some((each) => inputCopiesOf(each).some((copy) => copy.name === name));
      const isInside = [...callers, ...scopes].some(({ key }) => key === scope.key);
      const reason = isInside && !isKnown ? variable.reasonAt(step, hasScope) : undefined;
      if (reason !== undefined) return reason;
    }
  }
  return undefined;
}

/**
 * Checks whether a new variable is probably a mistake. A correction creates such a variable if it uses a name that no scope
 * around the failed elements has.
 */
class StrayVariable {
  /**
   * Caches whether a JSON value has a field with the new variable's name. The iterations of a loop all see the same outer
   * variables, which may be large and would otherwise be searched repeatedly.
   */
  readonly #searched = new Map<JsonTree, boolean>();

  constructor(
    private readonly name: string,
    private readonly hasMasks: boolean,
  ) {}

  /**
   * Returns the reason why creating the new variable is probably a mistake, given this failed step. Returns undefined if there is
   * no such reason.
   * @param hasScope whether the request has explicitly chosen the variable's scope
   */
  reasonAt(step: FailedStep, hasScope: boolean): CorrectionReason | undefined {
    const { name } = this;
    if ([...step.callers.filter(mayUpdate), ...step.scopes].some((scope) => readsOuter(scope, name)))
      return undefined;
    const { incident, context, repeatsActivation } = step;
    // The check applies only to failed jobs and failed input mappings. For any other failed expression, a new variable may be
    // exactly the right fix. And if it is not, the expression just fails again, which does no harm.
    if (incident.jobKey < 0 && !(repeatsActivation && incident.errorType === 'IO_MAPPING_ERROR'))
      return undefined;
    const stepId = context.element.id;
    const variable = this.#inOtherCase(step);
    if (variable !== undefined) return { kind: 'OTHER_CASE', stepId, name, variable };
    const holder = this.#inCopies(step) ?? (hasScope ? undefined : this.#inVariablesOfJob(step));
    return holder && { kind: 'FIELD_OF_INPUT', stepId, name, ...holder };
  }

  #inOtherCase({ context, scopes }: FailedStep): string | undefined {
    const lowerCase = this.name.toLowerCase();
    for (const { key } of scopes) {
      for (const { name } of context.processing.state.localVariables(key))
        if (name.toLowerCase() === lowerCase) return name;
    }
    return undefined;
  }

  #inCopies({ scopes, callers }: FailedStep): Holder | undefined {
    for (const scope of [...callers.filter(mayUpdate), ...scopes].reverse()) {
      for (const copy of inputCopiesOf(scope)) {
        const holder = this.#inCopy(scope, copy);
        if (holder !== undefined) return holder;
      }
    }
    return undefined;
  }

  #inCopy(scope: ElementContext, { name, expression, sources, links, isLoopItem }: Copy): Holder | undefined {
    // For an input mapping such as `payees[1].iban`, the analysis knows only that the value comes from the list `payees`. So the
    // whole list is searched for a field with the new variable's name.
    for (const { source } of isLoopItem || !expression.includes(this.name) ? [] : links) {
      const [variable, ...fields] = source;
      const path = formatVariablePath(source.slice(0, fields.indexOf(this.name) + 2));
      const holder = fields.includes(this.name)
        ? { variable, sources: [], path }
        : this.#holderAt(scope, source);
      if (holder !== undefined) return holder;
    }
    // If the element's activation has failed, this input mapping has not created its target variable. In that case, search the
    // source variables of the mapping instead.
    if (localValue(scope, name) === undefined)
      return sources.flatMap((source) => this.#holderAt(scope, [source]) ?? [])[0];
    const holder = this.#holderAt(scope, [name]);
    return holder && { ...holder, sources };
  }

  /**
   * Searches all variables that a failed job can see, if its task has no input mappings. The worker of such a job may read any of
   * them.
   */
  #inVariablesOfJob({ incident, context, scopes }: FailedStep): Holder | undefined {
    if (incident.jobKey < 0 || (isFlowNode(context) && context.element.inputMappings !== undefined))
      return undefined;
    for (const scope of scopes.toReversed()) {
      for (const { name } of context.processing.state.localVariables(scope.key)) {
        const holder = this.#holderAt(scope, [name]);
        if (holder !== undefined) return { ...holder, scopeId: incident.bpmnProcessId };
      }
    }
    return undefined;
  }

  #holderAt({ processing, key }: ElementContext, start: VariablePath): Holder | undefined {
    const [variable, ...fields] = start;
    let tree = treeOf(processing, variableOf(processing.state, key, variable))?.at(fields);
    if (!this.#hasField(tree)) return undefined;
    const path: PathStep[] = [...start];
    while (tree !== undefined && !tree.children.has(this.name) && path.length < MAX_PATH_STEPS) {
      const [step = '', child] = [...tree.children].find(([, each]) => this.#hasField(each)) ?? [];
      path.push(step);
      tree = child;
    }
    // Name the path only if its field names look plain. They come from the data, so they may be IDs or may reveal a masked value.
    const isPlain = (step: PathStep) =>
      typeof step === 'number' || (!this.hasMasks && /^[a-z_]+$/i.test(step));
    const isNamed = path.slice(start.length).every(isPlain);
    return { variable, sources: [], path: isNamed ? formatVariablePath([...path, this.name]) : undefined };
  }

  /**
   * Whether the value has a field of this name. A text search is enough, as canonical JSON has no blanks and escapes quotes in
   * strings.
   */
  #hasField(tree: JsonTree | undefined): boolean {
    if (tree === undefined) return false;
    const field = `${jsonString(this.name)}:`;
    const hasField = this.#searched.get(tree) ?? ['{', ','].some((mark) => tree.text.includes(mark + field));
    this.#searched.set(tree, hasField);
    return hasField;
  }
}
