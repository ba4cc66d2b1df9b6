/**
 * Resolves names in an expression through a chain of scopes, innermost first, that ends at the caller's lookup. Names are
 * resolved on use, so variables are never copied and never change how a text is parsed.
 */
import { STEPS } from './costs.js';
import { EFFECTS } from './effects.js';
import type { EvaluationState } from './evaluation.js';
import { chargeList, spend } from './meter.js';
import type { FunctionTable } from './runtime.js';
import {
  FeelContext,
  type FeelFunction,
  type FeelFunctionDefinition,
  type FeelValue,
} from './values/value.js';

/** A variable of the caller by its name; undefined if there is none. */
export type Lookup = (name: string) => FeelValue | undefined;

/** Memoizes a lookup, because the caller may parse a variable again on every call. */
export function cachedLookup(lookup: Lookup): Lookup {
  const known = new Map<string, FeelValue | undefined>();
  return (name) => {
    let value = known.get(name);
    if (value === undefined && !known.has(name)) known.set(name, (value = lookup(name)));
    return value;
  };
}

/** Name under which the input of unary tests is a variable. */
export const INPUT_VARIABLE = 'cellInput';

export abstract class Scope {
  // These fields use `declare`, because in a class with many subclasses V8 defines fields several times more slowly than it
  // assigns them.
  declare readonly state: EvaluationState;
  declare protected readonly parent: Scope | undefined;

  constructor(state: EvaluationState, parent: Scope | undefined) {
    this.state = state;
    this.parent = parent;
  }

  /** Looks up a variable in this scope only, ignoring the parent scopes. */
  protected abstract own(name: string): FeelValue | undefined;

  protected ownFunctions(_name: string): readonly FeelFunctionDefinition[] | undefined {
    return undefined;
  }

  variable(name: string): FeelValue | undefined {
    let scope: Scope | undefined = this.parent;
    let value = this.own(name);
    while (value === undefined && scope !== undefined) {
      spend(STEPS.scope + name.length * STEPS.copiedCharacter);
      value = scope.own(name);
      scope = scope.parent;
    }
    return value;
  }

  /** Returns whether the name refers to a variable of the caller that the expression does not shadow. */
  isCallers(name: string): boolean {
    return this.parent === undefined || (this.own(name) === undefined && this.parent.isCallers(name));
  }

  /** The unary test to whose input `?` refers here. */
  get enclosingTest(): TestScope | undefined {
    spend(STEPS.scope);
    return this.parent?.enclosingTest;
  }

  /** Returns the innermost function with this name for which `fits` is true. */
  findFunction(
    name: string,
    fits: (candidate: FeelFunctionDefinition) => boolean,
  ): FeelFunctionDefinition | undefined {
    let scope: Scope | undefined = this.parent;
    let found = this.ownFunctions(name)?.find(fits);
    while (found === undefined && scope !== undefined) {
      spend(STEPS.scope);
      found = scope.ownFunctions(name)?.find(fits);
      scope = scope.parent;
    }
    return found;
  }
}

const UNCACHED_READS = 4;

/** The outermost scope: the caller's variables and functions. */
export class RootScope extends Scope {
  #known: Map<string, FeelValue | undefined> | undefined;
  #reads = 0;

  constructor(
    state: EvaluationState,
    private readonly lookup: Lookup,
    private readonly functions: FunctionTable | undefined,
  ) {
    super(state, undefined);
  }

  protected override own(name: string): FeelValue | undefined {
    if (this.#known?.has(name) === true) return this.#known.get(name);
    const value = this.lookup(name);
    // Cache the value, because `lookup` may parse it again on every read. The first few reads of scalars are not cached, because
    // they are cheaper than allocating the map.
    if (typeof value === 'object' || ++this.#reads > UNCACHED_READS)
      (this.#known ??= new Map()).set(name, value);
    return value;
  }

  protected override ownFunctions(name: string): readonly FeelFunctionDefinition[] | undefined {
    return this.functions?.get(name);
  }
}

/** A scope that binds one variable: a loop variable, or the input of unary tests. */
export class VariableScope extends Scope {
  constructor(
    parent: Scope,
    private readonly name: string,
    private readonly value: FeelValue,
  ) {
    super(parent.state, parent);
  }

  protected override own(name: string): FeelValue | undefined {
    return name === this.name ? this.value : undefined;
  }
}

/**
 * The scope of an expression that is used as a unary test. It records whether `?` was read, which changes how the result is used.
 */
export class TestScope extends Scope {
  hasReadInput = false;

  constructor(
    parent: Scope,
    private readonly input: FeelValue,
  ) {
    super(parent.state, parent);
  }

  override get enclosingTest(): TestScope {
    return this;
  }

  readInput(): FeelValue {
    this.hasReadInput = true;
    return this.input;
  }

  protected override own(): undefined {
    return undefined;
  }
}

/** A scope that binds the parameters of a function or the variables of a loop. If a name is repeated, the first binding wins. */
export class VariablesScope extends Scope {
  constructor(
    parent: Scope,
    private readonly names: readonly string[],
    private readonly values: readonly FeelValue[],
  ) {
    super(parent.state, parent);
  }

  protected override own(name: string): FeelValue | undefined {
    spend(this.names.length * STEPS.scope);
    const index = this.names.indexOf(name);
    return index < 0 ? undefined : (this.values[index] ?? null);
  }
}

/**
 * The scope of the entries that a context literal has evaluated so far. Its functions can be called, but not read as variables.
 */
export class EntryScope extends Scope {
  readonly values = new Map<string, FeelValue>();
  /** The functions defined in this context. The map is created when the first function is defined. */
  functions: Map<string, FeelFunction[]> | undefined;

  /** The position of the entry that is being evaluated. */
  position = 0;
  readonly #callDepth = this.state.budget.callDepth ?? 0;

  /** @param positions the position of the literal's last entry with each key */
  constructor(
    parent: Scope,
    private readonly positions: ReadonlyMap<string, number>,
  ) {
    super(parent.state, parent);
  }

  /** Adds a function. It replaces an earlier function with the same name and number of parameters. */
  define(name: string, definition: FeelFunction): void {
    const functions = (this.functions ??= new Map<string, FeelFunction[]>());
    const others = functions.get(name) ?? [];
    spend(STEPS.entry + others.length);
    const { length } = definition.parameters;
    functions.set(name, [definition, ...others.filter((other) => other.parameters.length !== length)]);
  }

  protected override own(name: string): FeelValue | undefined {
    this.#noteEarlyRead(name);
    return this.values.get(name);
  }

  protected override ownFunctions(name: string): readonly FeelFunctionDefinition[] | undefined {
    this.#noteEarlyRead(name);
    return this.functions?.get(name);
  }

  /** A function that reads a name before the literal has defined it may give another result afterwards. */
  #noteEarlyRead(name: string): void {
    const isInFunction = (this.state.budget.callDepth ?? 0) > this.#callDepth;
    if (isInFunction && (this.positions.get(name) ?? -1) >= this.position) EFFECTS.unrepeatable++;
  }
}

/** The scope of one item in a filter. It binds `item` and, if the item is a context, its entries. An entry named `item` wins. */
export class ItemScope extends Scope {
  constructor(
    parent: Scope,
    private readonly item: FeelValue,
  ) {
    super(parent.state, parent);
  }

  protected override own(name: string): FeelValue | undefined {
    if (this.item instanceof FeelContext) {
      const entry = this.item.get(name);
      if (entry !== undefined) return entry;
    }
    return name === 'item' ? this.item : undefined;
  }

  protected override ownFunctions(name: string): readonly FeelFunctionDefinition[] | undefined {
    return this.item instanceof FeelContext ? this.item.functions(name) : undefined;
  }
}

/** The scope that binds `partial` inside `for` to the results computed so far. */
export class PartialScope extends Scope {
  constructor(
    parent: Scope,
    private readonly results: readonly FeelValue[],
  ) {
    super(parent.state, parent);
  }

  protected override own(name: string): FeelValue | undefined {
    if (name !== 'partial') return undefined;
    EFFECTS.unrepeatable++;
    chargeList(this.results.length);
    return this.results.slice();
  }
}

export interface ReadNames {
  readonly variables: Iterable<string>;
  readonly functions: Iterable<string>;
}

/** A scope that binds nothing, and records the names that are looked up beyond it. */
export class RecordingScope extends Scope {
  readonly #variables = new Set<string>();
  readonly #functions = new Set<string>();

  constructor(parent: Scope) {
    super(parent.state, parent);
  }

  get names(): ReadNames {
    return { variables: [...this.#variables], functions: [...this.#functions] };
  }

  override get enclosingTest(): TestScope | undefined {
    EFFECTS.unrepeatable++;
    return super.enclosingTest;
  }

  protected override own(name: string): undefined {
    this.#variables.add(name);
  }

  protected override ownFunctions(name: string): undefined {
    this.#functions.add(name);
  }
}
