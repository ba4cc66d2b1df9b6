/**
 * The data-flow analysis for models with a contract, which is a file that declares the variables they exchange. Declared
 * variables count as variable writes. A variable read sees only the writes that can happen before it (ADR 304).
 */
import type { ExecutableProcess, ProcessElement } from '../model/elements.js';
import type { Contract } from './contract.js';
import { ControlGraph, type Stage } from './control-flow.js';
import { DataFlow } from './data-flow.js';
import type { ElementData } from './element-data.js';
import { Exchanges, returnsVariables } from './exchanges.js';
import { Inference } from './inference.js';
import type { ModelData } from './model-data.js';
import type { Position } from './reaching-writes.js';
import { presentValue, type Read, type Scope, type Value } from './scope.js';
import { asStored, listOf, NEVER, patched, UNKNOWN, type ObjectShape, type Shape } from './shape.js';
import { isOwnStage } from './stages.js';

export class ContractFlow extends DataFlow {
  readonly exchanges: Exchanges;

  /**
   * Analyses the models with a contract.
   * @param trustsForms whether an optional form field determines its variable's type. If the field is left empty, an earlier
   * value of another type may remain, so `grevy check` passes false. The check for breaking changes passes true, in order to
   * notice when the field's type changes.
   */
  constructor(models: ModelData, contract: Contract, { trustsForms = false } = {}) {
    super(models, models.budget, trustsForms);
    this.exchanges = new Exchanges(contract, models);
    this.analyse();
  }

  callersOf(process: ExecutableProcess): readonly Position[] {
    const calls = this.exchanges.callersOf(process).flatMap((call) => this.dataOf(call) ?? []);
    return calls.map((call) => this.passedOnBy(call));
  }

  /** Returns the point in the data flow whose variables an element passes to its called process, its message or its signal. */
  passedOnBy(by: ElementData): Position {
    const position = this.positionOf(by, 'active');
    if ('processId' in by.element && by.element.propagateAllParentVariables) return position;
    const { outer, loop, local } = this.scopesOf(by);
    return { ...position, hidden: local === loop ? loop : outer };
  }

  protected graphOf(process: ExecutableProcess): ControlGraph {
    return new ControlGraph(
      process,
      (event) => this.exchanges.throws.get(event)?.map(({ from }) => from) ?? [],
    );
  }

  protected receivesInto(scope: 'local' | 'result', element: ProcessElement): boolean {
    // The variables of a caught error are visible only to the boundary event's output mappings, and do not propagate by
    // themselves (spec 10 §5.3).
    if (scope === 'result') return element.elementType === 'BOUNDARY_EVENT' && element.eventType === 'ERROR';
    return 'incoming' in element && element.listeners.start.length > 0;
  }

  protected write(by: ElementData): void {
    const declared = this.exchanges.resultOf(by).fields;
    this.#writeReceived(by);
    this.writeAssignments(by);
    // The instances of a multi-instance activity see the output collection while it is being filled.
    for (const { kind, variable } of by.assignments)
      if (kind === 'collection') this.add(by, 'input', variable, { infer: () => listOf(UNKNOWN) });
    for (const name of by.connectorResults)
      if (!declared.has(name)) this.add(by, 'result', name, { infer: () => UNKNOWN });
    this.writeForm(by, (name, { shape }) =>
      declared.has(name) ? undefined : () => this.patched(name, shape, this.positionOf(by, 'active')),
    );
  }

  #writeReceived(by: ElementData): void {
    const { exchanges } = this;
    const { element } = by;
    const receive = (stage: Stage, { fields, others }: ObjectShape): void => {
      if (!this.models.budget.spend(fields.size * 8)) return;
      for (const [name, { shape, ...presence }] of fields)
        this.add(by, stage, name, { ...presence, infer: () => shape });
      if (others !== undefined) this.addUnlisted(by, stage);
    };
    for (const { job, receives } of exchanges.byElement.get(by) ?? [])
      if (job && job !== by.job && receives && isOwnStage(by, job)) receive(job, receives);
    receive('result', exchanges.resultOf(by));
    // The worker of an ad-hoc sub-process can pass arbitrary variables to the elements that it activates.
    if ('innerInstance' in element && by.job !== undefined) this.addUnlisted(by, 'active');
    const process = returnsVariables(element) ? exchanges.calledBy(element) : undefined;
    const called = process && this.dataOf(process);
    if (called !== undefined) this.addUnlisted(by, 'result', this.positionOf(called, 'exit'));
  }

  protected inference(onRead?: (read: Read) => void): Inference {
    return new Inference(this.models.budget, onRead, 'process with contract');
  }

  protected resolve(name: string, _scope: Scope, position: Position): Value {
    return this.valueAt(name, position);
  }

  protected resolveTarget(shape: () => Shape): Value {
    return presentValue(shape());
  }

  protected scopeOfLinked(scope: Scope, position: Position): Scope {
    return this.at(scope, position);
  }

  protected patched(name: string, patch: Shape, before: Position): Shape {
    return patched(patch, () => {
      const old = this.valueAt(name, before);
      return old.presence === 'missing' ? NEVER : old.shape;
    });
  }

  protected stored(shape: Shape): Shape {
    return asStored(shape);
  }
}
