/**
 * Infers the data flow of models that have no contract for their variables. Workers and clients may then write anything, so a
 * variable's type is inferred from the models alone: it is the union of all types that they write to the variable.
 */
import type { ExecutableProcess } from '../model/elements.js';
import { Budget } from './budget.js';
import { ControlGraph } from './control-flow.js';
import { DataFlow } from './data-flow.js';
import { writesUnknownVariables, type Assignment, type ElementData } from './element-data.js';
import { Inference } from './inference.js';
import type { ModelData } from './model-data.js';
import { withNullFrom } from './origins.js';
import type { Position } from './reaching-writes.js';
import { lookUp, presentValue, type Read, type Scope, type Value } from './scope.js';
import { isUnknown, NEVER, orElse, UNKNOWN, type Shape } from './shape.js';

/** Without a contract, a graph depends only on its process, which `grevy dev` keeps while its file is unchanged. */
const GRAPHS = new WeakMap<ExecutableProcess, ControlGraph>();

export class InferredFlow extends DataFlow {
  constructor(models: ModelData) {
    // This analysis is only a refinement. It gets a work budget of its own, so that it cannot use up the budget that the other
    // checks of the models share.
    super(models, new Budget());
    this.analyse();
  }

  callersOf(): readonly Position[] {
    return [];
  }

  protected graphOf(process: ExecutableProcess): ControlGraph {
    const graph = GRAPHS.get(process) ?? new ControlGraph(process, () => []);
    GRAPHS.set(process, graph);
    return graph;
  }

  protected receivesInto(): boolean {
    return false;
  }

  protected write(by: ElementData): void {
    for (const name of Object.keys(by.example ?? {})) this.add(by, 'result', name, { isOptional: true });
    if (writesUnknownVariables(by)) this.addUnlisted(by, 'result');
    this.writeAssignments(by);
    for (const name of by.connectorResults)
      this.add(by, 'result', name, { infer: () => UNKNOWN, isOptional: true });
    const { local, result } = this.scopesOf(by);
    // If an optional form field is not submitted, an output mapping reads it as null, so its shape includes null.
    const isMapped = by.element !== by.process.noneStartEvent && result !== local;
    this.writeForm(
      by,
      (_, field) => () => (isMapped && field.isOptional ? orElse(field.shape, 'null') : field.shape),
    );
  }

  /**
   * Infers the shape that an assignment writes. An output mapping from `=total` to `total` merely passes on a worker's result, so
   * it adds no information about the shape.
   */
  protected override assignedBy(by: ElementData, assignment: Assignment): Shape {
    const { kind, variable, path, source } = assignment;
    const { outer, result } = this.scopesOf(by);
    const isCopy = kind === 'output' && path.length === 0 && source.feel?.trim() === variable;
    return isCopy && lookUp(result, variable) === lookUp(outer, variable)
      ? NEVER
      : super.assignedBy(by, assignment);
  }

  protected inference(onRead?: (read: Read) => void): Inference {
    return new Inference(this.models.budget, onRead);
  }

  protected resolve(name: string, scope: Scope, position: Position): Value | undefined {
    const shape = lookUp(scope, name)?.shape;
    if (shape === undefined || isUnknown(shape)) return undefined;
    return presentValue(withNullFrom(name, shape, this.reaching.originsOf(name, position), this.pathBudget));
  }

  protected resolveTarget(): undefined {
    return undefined;
  }

  protected scopeOfLinked(scope: Scope): Scope {
    return scope;
  }

  protected patched(_name: string, patch: Shape): Shape {
    return patch;
  }

  protected stored(shape: Shape): Shape {
    return shape;
  }
}
