/**
 * The second step of the data-flow analysis: assigns each variable write to a scope, and resolves each variable read (ADR 185).
 * This class implements the engine's rules for scopes and mappings. Its subclasses `InferredFlow` and `ContractFlow` decide which
 * value a read gets.
 */
import type { XmlElement } from '@grevy/xml';
import type { ExecutableProcess, ProcessElement } from '../model/elements.js';
import type { Budget } from './budget.js';
import { compensationScopesOf, type CompensationScope } from './compensation-scopes.js';
import { ControlFlow, type ControlGraph, type Point, type Stage } from './control-flow.js';
import type { DecisionVariables } from './decision-variables.js';
import type { Assignment, ElementData, ModelText } from './element-data.js';
import type { FormVariables } from './form-variables.js';
import { append } from '../grouping.js';
import type { Inference } from './inference.js';
import { LazyShapes } from './lazy-shapes.js';
import type { ModelData } from './model-data.js';
import { valueFrom } from './origins.js';
import { ReachingWrites, type Position } from './reaching-writes.js';
import { rootScopesOf } from './root-scopes.js';
import {
  EMPTY_SCOPE,
  withNames,
  type OnRead,
  type Operand,
  type Place,
  type Read,
  type Scope,
  type Value,
} from './scope.js';
import {
  fieldsOf,
  itemOf,
  listOf,
  NUMBER,
  UNKNOWN,
  type Field,
  type PathEntry,
  type Shape,
} from './shape.js';
import { correlatesOutsideOfActivity, stageOfJob, stageOfText, WRITE_STAGES } from './stages.js';
import { VariableScope, type Write } from './variable.js';

/** The names of the instance counters, which only the completion condition of a multi-instance activity sees. */
const INSTANCE_COUNTS = ['', 'Active', 'Completed', 'Terminated'].map((state) => `numberOf${state}Instances`);

/**
 * The variable scopes of an element, from outermost to innermost. If the element lacks one of them (for example `loop`, if it is
 * not multi-instance), that field has the same scope as the field before it.
 */
export interface ElementScopes {
  /** The root scope. Processes that call each other share it, because they pass their variables on. */
  readonly root: VariableScope;
  readonly outer: VariableScope;
  /** The scope with the input element and the loop counter of a multi-instance activity. */
  readonly loop: VariableScope;
  /** The scope with the targets of input mappings. */
  readonly local: VariableScope;
  /** The scope with the results of an element that has output mappings. Only those mappings see it. */
  readonly result: VariableScope;
}

export interface PlacedRead {
  readonly read: Read;
  readonly place: Place;
  /** The element that makes the read. It is absent for a read in a form or a decision that no element uses. */
  readonly by?: ElementData | undefined;
  /** The model's text that contains the read. It is absent for a read in a form or a decision. */
  readonly text?: ModelText | undefined;
}

/** An assignment to a variable or to one of its fields. `infer` returns the type of the assigned expression. */
interface Part extends Assignment {
  readonly infer: () => Shape;
}

export abstract class DataFlow {
  readonly reads: PlacedRead[] = [];
  /** The writes in all scopes, by variable name. */
  readonly writes = new Map<string, Write[]>();
  /** For each point, the names of the process variables that are always written when a token passes it. */
  readonly alwaysWritten = new Map<Point, string[]>();
  readonly compensationHandlers = new Map<ProcessElement, CompensationScope>();
  readonly reaching: ReachingWrites;
  readonly #controlFlows = new Map<ExecutableProcess, ControlFlow>();
  readonly #shapes = new LazyShapes();
  readonly #byElement: ReadonlyMap<ProcessElement, ElementData>;
  readonly #scopes = new Map<ElementData, ElementScopes>();
  readonly #mappingScopes = new Map<ModelText, Scope>();
  readonly #roots: ReadonlyMap<ExecutableProcess, VariableScope>;
  readonly #byXml: ReadonlyMap<XmlElement | undefined, ElementData>;

  protected constructor(
    readonly models: ModelData,
    protected readonly pathBudget: Budget,
    private readonly trustsForms = false,
  ) {
    this.#roots = rootScopesOf(models);
    this.#byXml = new Map(models.elements.map((data) => [data.xml, data]));
    this.#byElement = new Map(models.elements.map((data) => [data.element, data]));
    this.reaching = new ReachingWrites(this, pathBudget);
  }

  /**
   * Returns the places at which other processes call this process. The process starts with the variables that are visible there.
   */
  abstract callersOf(process: ExecutableProcess): readonly Position[];
  protected abstract graphOf(process: ExecutableProcess): ControlGraph;
  /** Whether an element receives variables into its local or result scope even if it has no mappings. */
  protected abstract receivesInto(scope: 'local' | 'result', element: ProcessElement): boolean;
  /** Adds all writes of an element. */
  protected abstract write(by: ElementData): void;
  protected abstract inference(onRead?: (read: Read) => void): Inference;
  /**
   * Returns the value that a variable has at a position in the process. Undefined means that the position makes no difference, so
   * the variable is looked up in the scope as usual.
   */
  protected abstract resolve(name: string, scope: Scope, position: Position): Value | undefined;
  /**
   * Returns the value that a later mapping gets when it reads the variable that an earlier mapping of the same element has
   * written.
   */
  protected abstract resolveTarget(shape: () => Shape): Value | undefined;
  /** Returns the variables that are visible to a form or a decision which an element links to. */
  protected abstract scopeOfLinked(scope: Scope, position: Position): Scope;
  /** The value of a variable after an element has written some of its fields. */
  protected abstract patched(name: string, patch: Shape, before: Position): Shape;
  protected abstract stored(shape: Shape): Shape;

  /** Runs the analysis. A subclass calls this as the last step of its constructor. */
  protected analyse(): void {
    for (const process of this.models.processes) {
      for (const [handler, scope] of compensationScopesOf(
        process,
        () => this.controlFlowOf(process),
        this.pathBudget,
      ))
        this.compensationHandlers.set(handler, scope);
    }
    for (const data of this.models.elements) {
      this.scopesOf(data);
      this.write(data);
    }
    this.#readAll();
  }

  dataOf(element: ProcessElement): ElementData | undefined {
    return this.#byElement.get(element);
  }

  scopesOf(data: ElementData): ElementScopes {
    const known = this.#scopes.get(data);
    if (known !== undefined) return known;
    const root = this.#roots.get(data.process) ?? new VariableScope(undefined, this.models.budget);
    const throwScope = this.compensationHandlers.get(data.element)?.scope;
    const container = (throwScope && this.dataOf(throwScope)) ?? this.#byXml.get(data.xml.parent);
    const scopes = this.#declare(data, root, container === undefined ? root : this.scopesOf(container).local);
    this.#scopes.set(data, scopes);
    return scopes;
  }

  controlFlowOf(process: ExecutableProcess): ControlFlow {
    const controlFlow =
      this.#controlFlows.get(process) ?? new ControlFlow(this.graphOf(process), this.pathBudget);
    this.#controlFlows.set(process, controlFlow);
    return controlFlow;
  }

  positionOf(by: ElementData, stage: Stage): Position {
    const { process, element } = by;
    return {
      process,
      point: this.controlFlowOf(process).at(element, stage),
      scope: this.scopesOf(by).result,
    };
  }

  /**
   * Returns where in the process a variable read happens, or undefined if no process instance performs it. `text` is the
   * expression in the BPMN model; it is undefined for a read in a form or a decision.
   */
  positionOfRead({ by, text }: Pick<PlacedRead, 'by' | 'text'>): Position | undefined {
    if (by === undefined || text === undefined)
      return by && this.positionOf(by, by.form ? 'result' : 'active');
    const stage = stageOfText(by, text);
    if (stage === undefined) return undefined;
    return stage === 'active' ? this.#positionOfActivation(by, text) : this.positionOf(by, stage);
  }

  /** The expressions of a catch event are evaluated by the element that subscribes to the event (spec 11 §11.3). */
  #positionOfActivation(by: ElementData, text: ModelText): Position {
    const { element } = by;
    const outside = (data: ElementData): VariableScope => this.scopesOf(data).outer;
    if ('attachedTo' in element) {
      const { attachedTo } = element;
      const activity =
        this.dataOf('innerActivity' in attachedTo ? attachedTo.innerActivity : attachedTo) ?? by;
      const position = this.positionOf(
        activity,
        'loop' in attachedTo && text.name !== 'condition' ? 'loop' : 'active',
      );
      return correlatesOutsideOfActivity(by, text) ? { ...position, scope: outside(activity) } : position;
    }
    const position = this.positionOf(by, 'active');
    if (text.xml.localName === 'executionListener') return position;
    if ('isBehindEventBasedGateway' in element && element.isBehindEventBasedGateway)
      return { ...position, scope: outside(by) };
    const isTrigger =
      element.elementType === 'START_EVENT' && element.flowScope.elementType === 'EVENT_SUB_PROCESS';
    return isTrigger ? { ...position, scope: outside(this.dataOf(element.flowScope) ?? by) } : position;
  }

  valueAt(name: string, position: Position): Value {
    return valueFrom(name, this.reaching.originsOf(name, position), this.pathBudget, this.trustsForms);
  }

  /** Infers the type of an element's FEEL expression, with the variables as they are when the engine evaluates it. */
  evaluate(by: ElementData, text: ModelText, onRead?: (read: Read) => void): Operand {
    return this.inference(onRead).modelText(
      text,
      this.scopeOf(text, this.scopesOf(by), this.positionOfRead({ by, text })),
    );
  }

  /**
   * Creates the variable scopes of an element and declares their local variables. A write to one of those names stays in that
   * scope instead of propagating outwards.
   */
  #declare(by: ElementData, root: VariableScope, outer: VariableScope): ElementScopes {
    const { element, assignments } = by;
    const inside = (parent: VariableScope, isNeeded: boolean): VariableScope =>
      isNeeded ? new VariableScope(parent, this.models.budget, element) : parent;
    const has = (wanted: Assignment['kind']): boolean => assignments.some(({ kind }) => kind === wanted);
    const body = 'flowScope' in element && 'loop' in element.flowScope ? element.flowScope : undefined;
    const isAdHoc = element.elementType === 'AD_HOC_SUB_PROCESS';
    const loop = inside(outer, body !== undefined);
    const local = inside(loop, has('input') || isAdHoc || this.receivesInto('local', element));
    const point = this.controlFlowOf(by.process).at(element, 'item');
    if (body !== undefined) loop.local('loopCounter').writes.push({ by, point, infer: () => NUMBER });
    if (body?.loop.output?.elementVariable !== undefined) loop.local(body.loop.output.elementVariable);
    if (isAdHoc) local.local('adHocSubProcessElements').writes.push({ by, point, infer: () => UNKNOWN });
    for (const { kind, variable } of assignments) {
      if (kind === 'item') loop.local(variable);
      if (kind === 'input') local.local(variable);
    }
    return {
      root,
      outer,
      loop,
      local,
      result: inside(local, has('output') || this.receivesInto('result', element)),
    };
  }

  /**
   * Returns the scope that receives the variable `name` when the element `by` writes it. `stage` is the step of the element's
   * lifecycle, such as its input or output mappings.
   */
  #targetOf(by: ElementData, stage: Stage, name: string): VariableScope {
    const { root, outer, loop, local, result } = this.scopesOf(by);
    const moment = typeof stage === 'string' ? stage : stageOfJob(by, stage);
    if (moment === 'loop' || moment === 'item') return loop;
    if (moment === 'input' || moment === 'active') return local;
    if (moment === 'output' && loop !== outer) return local.nearest(name);
    if (moment !== 'result') return outer.nearest(name);
    return by.element === by.process.noneStartEvent ? root : result === local ? local.nearest(name) : result;
  }

  protected add(by: ElementData, stage: Stage, name: string, write: Omit<Write, 'by' | 'point'>): void {
    const { point } = this.positionOf(by, stage);
    const scope = this.#targetOf(by, stage, name);
    const placed = { by, point, ...write };
    scope.local(name).writes.push(placed);
    append(this.writes, name, placed);
    if (scope.parent === undefined && write.isOptional !== true) append(this.alwaysWritten, point, name);
  }

  protected addUnlisted(by: ElementData, stage: Stage, from?: Position): void {
    const scopeOf = (name: string): VariableScope => this.#targetOf(by, stage, name);
    this.reaching.unlistedWriters.set(this.positionOf(by, stage).point, { scopeOf, from });
  }

  /**
   * Records the variables that an element's form submits as writes of that element.
   * @param shapeOf gives a field's type, or undefined to skip a field that is already recorded as part of the element's result
   */
  protected writeForm(
    by: ElementData,
    shapeOf: (name: string, field: Field) => (() => Shape) | undefined,
  ): void {
    const isStart = by.element === by.process.noneStartEvent;
    for (const [name, field] of by.form?.submitted(isStart ? 'whole' : 'partial') ?? []) {
      if (!this.models.budget.spend(32)) return;
      const { shape, isOptional = false } = field;
      const infer = shapeOf(name, field);
      if (infer) this.add(by, 'result', name, { infer: this.#shapes.lazy(shape, infer), isOptional });
    }
  }

  protected writeAssignments(by: ElementData): void {
    const { loop, result } = this.scopesOf(by);
    // An element's input mappings are evaluated as one FEEL context, and so are its output mappings. Each mapping can therefore
    // read the targets of the mappings before it.
    const earlier: Record<'input' | 'output', Scope> = {
      input: this.at(loop, this.positionOf(by, 'item')),
      output: this.at(result, this.positionOf(by, 'result')),
    };
    // Mappings with the same target variable, such as `order.id` and `order.total`, form a single FEEL context entry. That entry
    // is evaluated where the first of these mappings stands.
    for (const assignments of Map.groupBy(
      by.assignments,
      ({ kind, variable }) => `${kind} ${variable}`,
    ).values()) {
      const parts = assignments.map((each) => ({
        infer: this.#shapes.lazy(assignments, () => this.assignedBy(by, each)),
        ...each,
      }));
      if (parts[0] === undefined) continue;
      const { kind, variable: name, source } = parts[0];
      const stage = WRITE_STAGES[kind];
      const infer = this.#shapes.lazy(assignments, () => this.stored(this.#joined(by, parts)));
      this.add(by, stage, name, { source, infer });
      if (kind !== 'input' && kind !== 'output') continue;
      for (const part of parts) this.#mappingScopes.set(part.source, withEarlierFields(earlier[kind], part));
      const isWhole = parts.some(({ path }) => path.length === 0);
      const fields = new Map(isWhole ? [[name, this.#targetOf(by, stage, name).local(name)]] : []);
      const resolve = (read: string): Value | undefined =>
        read === name ? this.resolveTarget(() => this.#joined(by, parts)) : undefined;
      earlier[kind] = { parent: earlier[kind], fields, resolve };
    }
  }

  #joined(by: ElementData, parts: readonly Part[]): Shape {
    const entries = parts.map(({ variable, path, infer }): PathEntry => [
      [variable, ...path],
      { shape: infer() },
    ]);
    const isPatch = parts.some(({ kind, path }) => kind === 'output' && path.length > 0);
    const [[name, { shape }] = ['', { shape: UNKNOWN }]] = fieldsOf(entries, isPatch ? 'partial' : 'whole');
    return isPatch ? this.patched(name, shape, this.positionOf(by, 'result')) : shape;
  }

  protected assignedBy(by: ElementData, { kind, source }: Assignment): Shape {
    const scopes = this.scopesOf(by);
    if (kind === 'decision')
      return (
        this.models.decisions
          .get(source.text)
          ?.resultIn(this.at(scopes.local, this.positionOf(by, 'active'))) ?? UNKNOWN
      );
    if (source.feel === undefined) return this.inference().string(source.text);
    const { shape } = this.evaluate(by, source);
    return kind === 'item' ? itemOf(shape) : kind === 'collection' ? listOf(shape) : shape;
  }

  /** Returns the variables that are visible to one of an element's expressions when the engine evaluates it. */
  scopeOf(text: ModelText, { outer, local, result }: ElementScopes, position?: Position): Scope {
    if (text.name === 'inputCollection') return this.at(outer, position);
    if (text.name === 'outputElement') return this.at(result, position);
    if (text.name === 'completionCondition')
      return withNames(this.at(result, position), INSTANCE_COUNTS, NUMBER);
    return this.#mappingScopes.get(text) ?? this.at(local, position);
  }

  /** Returns a view of the scope that resolves each variable to the value that it has at the given position in the process. */
  protected at(parent: Scope, position: Position | undefined): Scope {
    if (position === undefined) return parent;
    return { parent, fields: EMPTY_SCOPE.fields, resolve: (name) => this.resolve(name, parent, position) };
  }

  #readAll(): void {
    const { budget, decisions, forms } = this.models;
    const recorder =
      (by?: ElementData, text?: ModelText): OnRead =>
      (read, place) => {
        if (budget.spend(8)) this.reads.push({ read, place, by, text });
      };
    const done = new Map<FormVariables | DecisionVariables, Set<Scope>>();
    const readOnce = (
      used: FormVariables | DecisionVariables | undefined,
      scope: Scope,
      by: ElementData,
    ): void => {
      if (used === undefined || done.get(used)?.has(scope) === true) return;
      done.set(used, (done.get(used) ?? new Set<Scope>()).add(scope));
      used.read(scope, recorder(by));
    };
    for (const [by, scopes] of this.#scopes) {
      const at = (scope: Scope, stage: Stage): Scope => this.scopeOfLinked(scope, this.positionOf(by, stage));
      if (by.form !== undefined) readOnce(by.form, at(scopes.result, 'result'), by);
      for (const text of by.texts) {
        if (text.name === 'decisionId') readOnce(decisions.get(text.text), at(scopes.local, 'active'), by);
        if (text.feel === undefined) continue;
        const onRead = (read: Read): void => recorder(by, text)(read, { file: by.file, xml: text.xml });
        this.evaluate(by, text, onRead);
      }
    }
    for (const form of forms)
      if (!done.has(form)) form.read({ parent: undefined, fields: form.submitted('partial') }, recorder());
    for (const decision of decisions.values()) if (!decision.wasRead) decision.read(EMPTY_SCOPE, recorder());
  }
}

/**
 * Adds the sibling fields of earlier input mappings to a scope. For example, the mapping to `sum.tax` can read the earlier target
 * `sum.rate` as `rate`, so `rate` is not a process variable there.
 */
function withEarlierFields(parent: Scope, { variable, target }: Assignment): Scope {
  const names =
    target?.reads.flatMap((read) => (read.target?.path[0] === variable ? read.path.slice(0, 1) : [])) ?? [];
  return names.length === 0 ? parent : { ...withNames(parent, names, UNKNOWN), isContext: true };
}
