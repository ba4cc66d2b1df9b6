/** Creates FEEL contexts. Their keys are stored in a `Map`, so `__proto__` is a key like any other. */
import { BYTES, STEPS } from '../costs.js';
import { chargeMapAccess, hold, spend } from '../meter.js';
import { FeelContext, type ContextIdentity, type FeelFunction, type FeelValue } from './value.js';

export class MapContext extends FeelContext {
  constructor(
    private readonly values: ReadonlyMap<string, FeelValue>,
    identity: ContextIdentity,
    private readonly hidden?: ReadonlyMap<string, readonly FeelFunction[]> | undefined,
  ) {
    super(identity);
    spend(STEPS.context + values.size * STEPS.entry);
    hold(BYTES.context + values.size * BYTES.entry);
  }

  override get(key: string): FeelValue | undefined {
    chargeMapAccess(key, this.values.size);
    return this.values.get(key);
  }

  override get size(): number {
    return this.values.size;
  }

  override keys(): readonly string[] {
    spend(1 + this.values.size);
    return [...this.values.keys()];
  }

  override functions(name: string): readonly FeelFunction[] {
    return this.hidden?.get(name) ?? [];
  }
}

/** A context in which some entries come unchanged from variables, or from parts of variables. */
class PartlyVariableContext extends MapContext {
  constructor(
    values: ReadonlyMap<string, FeelValue>,
    private readonly variableKeys: ReadonlySet<string>,
  ) {
    super(values, 'content');
    hold(BYTES.context + variableKeys.size * BYTES.entry);
  }

  override isVariable(key: string): boolean {
    return this.variableKeys.has(key);
  }
}

/** Creates a context that is compared by content, like all contexts that built-in functions return. */
export function contextOf(entries: Iterable<readonly [string, FeelValue]>): FeelContext {
  return new MapContext(new Map(entries), 'content');
}

/**
 * Merges contexts; later entries win. The result remembers which entries came from variables, because error messages format those
 * entries differently.
 */
export function mergedContext(contexts: readonly FeelContext[]): FeelContext {
  const values = new Map<string, FeelValue>();
  const variableKeys = new Set<string>();
  for (const context of contexts) {
    for (const [key, value] of context.entries()) {
      chargeMapAccess(key, values.size);
      values.set(key, value);
      if (context.isVariable(key)) variableKeys.add(key);
      else variableKeys.delete(key);
    }
  }
  return variableKeys.size === 0
    ? new MapContext(values, 'content')
    : new PartlyVariableContext(values, variableKeys);
}
