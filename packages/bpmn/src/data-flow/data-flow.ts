/**
 * The second step of the data-flow analysis: puts each write into its scope, and resolves each read (ADR 185).
 * The order of the elements is ignored, so a variable has the union of all shapes that are written to it.
 */
import type { XmlElement } from '@grevy/xml';
import type { ExecutableProcess } from '../model/elements.js';
import { referencesOf } from '../model/references.js';
import type { DecisionVariables } from './decision-variables.js';
import type { Assignment, ElementData, ModelText } from './element-data.js';
import type { FormVariables } from './form-variables.js';
import { Inference } from './inference.js';
import type { ModelData } from './model-data.js';
import { EMPTY_SCOPE, lookUp, withNames, type OnRead, type Place, type Read, type Scope } from './scope.js';
import {
  fieldsOf,
  itemOf,
  listOf,
  NEVER,
  NUMBER,
  orElse,
  stringLiteral,
  UNKNOWN,
  type PathEntry,
  type Shape,
} from './shape.js';
import { VariableScope, type Variable } from './variable.js';

/** Only the completion condition of a multi-instance activity sees these. */
const INSTANCE_COUNTS = ['', 'Active', 'Completed', 'Terminated'].map((state) => `numberOf${state}Instances`);

/** From the outside in. A scope that the element does not need is the one before it. */
export interface ElementScopes {
  /** Processes that call each other pass their variables on, so they share this scope. */
  readonly root: VariableScope;
  readonly outer: VariableScope;
  /** The input element and the counter of a multi-instance activity. */
  readonly loop: VariableScope;
  /** The targets of input mappings. */
  readonly local: VariableScope;
  /** The results of an element with output mappings, which only these mappings see. */
  readonly result: VariableScope;
}

export interface PlacedRead {
  readonly read: Read;
  readonly place: Place;
  /** Absent in a form or a decision that no element uses. */
  readonly by?: ElementData | undefined;
  /** Absent in a form or a decision. */
  readonly text?: ModelText | undefined;
}

export class DataFlow {
  readonly reads: PlacedRead[] = [];
  /** The variables of the process that an element writes whenever it completes. */
  readonly alwaysWritten = new Map<ElementData, readonly string[]>();
  readonly #scopes = new Map<ElementData, ElementScopes>();
  readonly #mappingScopes = new Map<ModelText, Scope>();
  readonly #roots: ReadonlyMap<ExecutableProcess, VariableScope>;
  readonly #byXml: ReadonlyMap<XmlElement | undefined, ElementData>;

  constructor(readonly models: ModelData) {
    this.#roots = rootScopesOf(models);
    this.#byXml = new Map(models.elements.map((data) => [data.xml, data]));
    for (const data of models.elements) this.#write(data, this.scopesOf(data));
    this.#readAll();
  }

  scopesOf(data: ElementData): ElementScopes {
    const known = this.#scopes.get(data);
    if (known !== undefined) return known;
    const root = this.#roots.get(data.process) ?? new VariableScope(undefined, this.models.budget);
    const container = this.#byXml.get(data.xml.parent);
    const scopes = this.#declare(data, root, container === undefined ? root : this.scopesOf(container).local);
    this.#scopes.set(data, scopes);
    return scopes;
  }

  /** Creates the scopes of an element with their local variables, at which the propagation of later writes stops. */
  #declare(by: ElementData, root: VariableScope, outer: VariableScope): ElementScopes {
    const { element, assignments } = by;
    const inside = (parent: VariableScope, isNeeded: boolean): VariableScope =>
      isNeeded ? new VariableScope(parent, this.models.budget) : parent;
    const has = (wanted: Assignment['kind']): boolean => assignments.some(({ kind }) => kind === wanted);
    const body = 'flowScope' in element && 'loop' in element.flowScope ? element.flowScope : undefined;
    const isAdHoc = element.elementType === 'AD_HOC_SUB_PROCESS';
    const loop = inside(outer, body !== undefined);
    const local = inside(loop, has('input') || isAdHoc);
    if (body !== undefined) loop.local('loopCounter').writes.push({ by, infer: () => NUMBER });
    if (body?.loop.output?.elementVariable !== undefined) loop.local(body.loop.output.elementVariable);
    if (isAdHoc) local.local('adHocSubProcessElements').writes.push({ by, infer: () => UNKNOWN });
    for (const { kind, variable } of assignments) {
      if (kind === 'item') loop.local(variable);
      if (kind === 'input') local.local(variable);
    }
    return { root, outer, loop, local, result: inside(local, has('output')) };
  }

  #write(by: ElementData, scopes: ElementScopes): void {
    const { root, outer, loop, local, result } = scopes;
    const isStart = by.element === by.process.noneStartEvent;
    const resultOf = (name: string): Variable =>
      isStart ? root.local(name) : result === local ? local.nearest(name) : result.local(name);
    const variableOf: Readonly<Record<Assignment['kind'], (name: string) => Variable>> = {
      item: (name) => loop.local(name),
      input: (name) => local.local(name),
      script: resultOf,
      decision: resultOf,
      output: (name) => (loop === outer ? outer : local).nearest(name),
      collection: (name) => outer.nearest(name),
    };
    const always: string[] = [];
    this.alwaysWritten.set(by, always);
    // A multi-instance activity may have no instance.
    const isOnce = loop === outer;
    // The mappings of one direction are a FEEL context, so each sees the targets before it.
    const earlier: Record<'input' | 'output', Scope> = { input: loop, output: result };
    // Mappings to `order.id` and `order.total` write one object together.
    const targets = new Map<string, Assignment[]>();
    for (const assignment of by.assignments) {
      const { kind, variable: name, path, source } = assignment;
      const variable = variableOf[kind](name);
      const parts = targets.get(`${kind} ${name}`) ?? [];
      targets.set(`${kind} ${name}`, parts);
      if (parts.length === 0) variable.writes.push({ by, source, infer: () => this.#joined(parts, scopes) });
      parts.push(assignment);
      if (variable === root.fields.get(name) && (isOnce || kind === 'collection')) always.push(name);
      if (kind !== 'input' && kind !== 'output') continue;
      this.#mappingScopes.set(source, earlier[kind]);
      if (path.length === 0) earlier[kind] = { parent: earlier[kind], fields: new Map([[name, variable]]) };
    }
    for (const name of Object.keys(by.example ?? {})) resultOf(name).writes.push({ by });
    for (const name of by.connectorResults) resultOf(name).writes.push({ by, infer: () => UNKNOWN });
    for (const [name, { shape, isOptional }] of by.form?.submitted(isStart ? 'whole' : 'partial') ?? []) {
      if (!this.models.budget.spend(32)) return;
      // An output mapping reads a field that was not submitted as null.
      const mayBeNull = isOptional === true && !isStart && result !== local;
      resultOf(name).writes.push({ by, infer: () => (mayBeNull ? orElse(shape, 'null') : shape) });
      if (resultOf(name) === root.fields.get(name) && isOnce && isOptional !== true) always.push(name);
    }
  }

  #joined(parts: readonly Assignment[], scopes: ElementScopes): Shape {
    const entries = parts.map((part): PathEntry => [
      [part.variable, ...part.path],
      { shape: this.#valueOf(part, scopes) },
    ]);
    const [field] = fieldsOf(entries, parts[0]?.kind === 'output' ? 'partial' : 'whole').values();
    return field?.shape ?? UNKNOWN;
  }

  #valueOf({ kind, variable, path, source }: Assignment, scopes: ElementScopes): Shape {
    // The output mapping `total` = `total` passes on the result of a worker, and says nothing about its shape.
    const isCopy = kind === 'output' && path.length === 0 && source.feel?.trim() === variable;
    if (isCopy && lookUp(scopes.result, variable) === lookUp(scopes.outer, variable)) return NEVER;
    if (kind === 'decision') return this.models.decisions.get(source.text)?.shape ?? UNKNOWN;
    if (source.feel === undefined) return orElse(stringLiteral(source.text), 'string');
    const { shape } = new Inference(this.models.budget).expression(source.feel, this.scopeOf(source, scopes));
    return kind === 'item' ? itemOf(shape) : kind === 'collection' ? listOf(shape) : shape;
  }

  /** The scope in which the engine evaluates a text of an element. */
  scopeOf(text: ModelText, { outer, local, result }: ElementScopes): Scope {
    if (text.name === 'inputCollection') return outer;
    if (text.name === 'outputElement') return result;
    if (text.name === 'completionCondition') return withNames(result, INSTANCE_COUNTS, NUMBER);
    return this.#mappingScopes.get(text) ?? local;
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
      readOnce(by.form, scopes.result, by);
      for (const text of by.texts) {
        if (text.name === 'decisionId') readOnce(decisions.get(text.text), scopes.local, by);
        if (text.feel === undefined) continue;
        const onRead = (read: Read): void => recorder(by, text)(read, { file: by.file, xml: text.xml });
        new Inference(budget, onRead).expression(text.feel, this.scopeOf(text, scopes));
      }
    }
    for (const form of forms)
      if (!done.has(form)) form.read({ parent: undefined, fields: form.submitted('partial') }, recorder());
    for (const decision of decisions.values()) if (!decision.wasRead) decision.read(EMPTY_SCOPE, recorder());
  }
}

function rootScopesOf({ processes, budget }: ModelData): ReadonlyMap<ExecutableProcess, VariableScope> {
  const byId = new Map<string | undefined, ExecutableProcess>(
    processes.map((process) => [process.id, process]),
  );
  const neighbours = new Map<ExecutableProcess, ExecutableProcess[]>(
    processes.map((process) => [process, []]),
  );
  for (const caller of processes) {
    for (const { kind, targetId } of referencesOf(caller)) {
      const called = kind === 'process' ? byId.get(targetId) : undefined;
      if (called === undefined) continue;
      neighbours.get(caller)?.push(called);
      neighbours.get(called)?.push(caller);
    }
  }
  const roots = new Map<ExecutableProcess, VariableScope>();
  for (const first of processes) {
    if (roots.has(first)) continue;
    const root = new VariableScope(undefined, budget);
    const connected = new Set([first]);
    for (const process of connected) {
      roots.set(process, root);
      for (const neighbour of neighbours.get(process) ?? []) connected.add(neighbour);
    }
  }
  return roots;
}
