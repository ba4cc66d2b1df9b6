/** The variables that a program can exchange with a process or with its elements, and their shapes. */
import type { ExecutableProcess } from '../model/elements.js';
import { referencesOfElement } from '../model/references.js';
import { Budget } from './budget.js';
import type { Point } from './control-flow.js';
import type { DataFlow } from './data-flow.js';
import { DefiniteAssignment } from './definite-assignment.js';
import type { ElementData } from './element-data.js';
import { isNullable } from './nulls.js';
import { chainOf, type Scope } from './scope.js';
import { mergeFields, NULL, UNKNOWN, type Field, type Fields, type ObjectShape } from './shape.js';

export interface VariableSet {
  /**
   * All variables of the processes that this set belongs to, each marked as optional. Variable sets of the same processes share
   * this object.
   */
  readonly shared: ObjectShape;
  /**
   * The variables in which this set differs from `shared`. Each of them is missing from `shared`, or is required in this set, or
   * has another type in this set.
   */
  readonly own: Fields;
}

export class TypedVariables {
  /** The variables of each root scope. */
  readonly #ofRoot = new Map<
    Scope,
    { fields: Map<string, Field>; extent: 'whole' | 'partial'; index: number }
  >();
  readonly #shared = new Map<string, ObjectShape>();
  readonly #assignments = new Map<ExecutableProcess, DefiniteAssignment>();

  constructor(private readonly flow: DataFlow) {
    const { elements, decisions, processes } = flow.models;
    const processIds = new Set(processes.map(({ id }) => id));
    const reads = Map.groupBy(flow.reads, ({ by }) => by && flow.scopesOf(by).root);
    for (const [root, members] of Map.groupBy(elements, (data) => flow.scopesOf(data).root)) {
      const references = members.flatMap(({ element }) => [...referencesOfElement(element)]);
      const called = new Set(
        references
          .filter(({ kind }) => kind === 'decision')
          .map(({ targetId = '' }) => decisions.get(targetId)),
      );
      const inputs = mergeFields([...called].flatMap((decision) => decision?.inputs() ?? []));
      const fields = new Map<string, Field>();
      for (const { read, place } of reads.get(root) ?? []) {
        if (read.kind !== 'variable' || read.found !== undefined || read.name === 'camunda') continue;
        const isColumn = place.xml?.localName === 'inputExpression';
        const shape = (isColumn ? inputs : fields).get(read.name)?.shape ?? UNKNOWN;
        fields.set(read.name, { shape, isOptional: true });
      }
      for (const [name, { shape }] of root.fields) fields.set(name, { shape, isOptional: true });
      // A process, decision or form that is not among the files may have any variables.
      const isOpen =
        called.has(undefined) ||
        references.some(({ kind, targetId = '' }) => kind === 'process' && !processIds.has(targetId)) ||
        members.some(({ form, texts }) => form === undefined && texts.some(({ name }) => name === 'formId'));
      this.#ofRoot.set(root, { fields, extent: isOpen ? 'partial' : 'whole', index: this.#ofRoot.size });
    }
    const budget = new Budget();
    const written = (point: Point): readonly string[] => flow.alwaysWritten.get(point) ?? [];
    for (const process of processes)
      this.#assignments.set(process, new DefiniteAssignment(flow.controlFlowOf(process), written, budget));
  }

  /**
   * Returns the variables of a process, including the local variables of its elements.
   * @param members all elements of the process
   */
  ofProcess(process: ExecutableProcess, members: readonly ElementData[]): VariableSet {
    const shared = this.#sharedBy(members);
    const scopes = members.map((data) => this.flow.scopesOf(data));
    const locals = new Set(
      scopes.flatMap(({ root, loop, local, result }) =>
        [loop, local, result].filter((each) => each !== root),
      ),
    );
    const own = new Map<string, Field>();
    for (const [name, { shape }] of mergeFields([...locals].map(({ fields }) => fields)))
      if (!shared.fields.has(name)) own.set(name, { shape, isOptional: true });
    for (const name of this.#assignments
      .get(process)
      ?.at(this.flow.controlFlowOf(process).at(process, 'exit')) ?? [])
      own.set(name, { shape: shared.fields.get(name)?.shape ?? UNKNOWN });
    return { shared, own };
  }

  /**
   * Returns the variables that the jobs of these elements see.
   * @param isBeforeLoop whether the job of an element runs before the element's local variables exist
   */
  seenBy(elements: readonly ElementData[], isBeforeLoop: (data: ElementData) => boolean): VariableSet {
    return this.#merge(elements, (data) => this.#certainAt(data, isBeforeLoop(data) ? 'outer' : 'local'));
  }

  /**
   * Returns the variables that a program can send to complete these elements.
   * @param hasForm whether the elements are completed by submitting their forms
   */
  sentTo(elements: readonly ElementData[], hasForm = false): VariableSet {
    return this.#merge(elements, (data) => {
      const own = new Map<string, Field>();
      for (const [name, { shape }] of this.#localsOf(data, 'result'))
        own.set(name, { shape, isOptional: true });
      if (!hasForm || data.form === undefined) return own;
      const existing = this.#certainAt(data, 'local');
      for (const [name, { shape, isOptional }] of data.form.submitted('partial')) {
        // A required field need not be sent again if its variable already has a value when the form opens.
        const isFilled = !isNullable(existing.get(name)?.shape ?? NULL);
        own.set(name, { shape, isOptional: isOptional === true || isFilled });
      }
      return own;
    });
  }

  #certainAt(data: ElementData, scope: 'outer' | 'local'): Fields {
    const { root } = this.flow.scopesOf(data);
    const names = this.#assignments.get(data.process)?.at(this.flow.positionOf(data, 'entry').point) ?? [];
    const assigned = names.map((name) => [name, root.local(name)] as const);
    return new Map<string, Field>([...assigned, ...this.#localsOf(data, scope)]);
  }

  #localsOf(data: ElementData, scope: 'outer' | 'local' | 'result'): Fields {
    const scopes = [...chainOf(this.flow.scopesOf(data)[scope])].slice(0, -1).reverse();
    return new Map(scopes.flatMap(({ fields }) => [...fields]));
  }

  /**
   * Merges the variables of several elements into one set. A variable is required only if it is required for all elements. If an
   * element has no local variable of some name, the process variable of that name is used for it.
   */
  #merge(elements: readonly ElementData[], ownOf: (data: ElementData) => Fields): VariableSet {
    const { budget } = this.flow.models;
    const shared = this.#sharedBy(elements);
    const lists = elements.map((data) => {
      const fields = budget.isExhausted ? new Map<string, Field>() : ownOf(data);
      budget.spend(fields.size * 4);
      return fields;
    });
    const own = new Map(mergeFields(lists));
    for (const [name, { shape }] of own) {
      const outer = shared.fields.get(name)?.shape;
      if (outer !== undefined && !lists.every((fields) => fields.has(name)))
        own.set(name, { shape: budget.union([shape, outer]), isOptional: true });
    }
    return { shared, own };
  }

  #sharedBy(elements: readonly ElementData[]): ObjectShape {
    const roots = [
      ...new Set(elements.flatMap((data) => this.#ofRoot.get(this.flow.scopesOf(data).root) ?? [])),
    ];
    const key = roots
      .map(({ index }) => index)
      .sort()
      .join();
    const shared = this.#shared.get(key) ?? {
      fields: mergeFields(roots.map(({ fields }) => fields)),
      extent: roots.some(({ extent }) => extent === 'partial') ? 'partial' : 'whole',
    };
    this.#shared.set(key, shared);
    return shared;
  }
}
