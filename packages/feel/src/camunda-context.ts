/** The variable `camunda`, through which expressions read cluster variables and their process instance (spec 30 §10, §13). */
import { BYTES, STEPS } from './costs.js';
import { fromJson } from './json/read-json.js';
import { chargeMapAccess, holdCached, spend } from './meter.js';
import { cachedLookup } from './scope.js';
import { contextOf } from './values/context.js';
import { FeelContext, type FeelValue } from './values/value.js';

export const CAMUNDA_VARIABLE = 'camunda';

/** The cluster variables of one scope. */
export interface ClusterVariableSource {
  /** The JSON text of a variable; undefined if there is none. */
  get(name: string): string | undefined;
  names(): Iterable<string>;
}

export interface CamundaSources {
  readonly global: ClusterVariableSource;
  readonly tenant: ClusterVariableSource;
  /** The process instance's properties. They are absent if the expression is evaluated outside a process instance. */
  readonly processInstance?: FeelContext | undefined;
  /**
   * The entries of `camunda.secrets`: a placeholder for each secret that the expression refers to. Only input mappings have them
   * (spec 36 §7).
   */
  readonly secrets?: FeelContext | undefined;
}

export function camundaContext({ global, tenant, processInstance, secrets }: CamundaSources): FeelContext {
  const vars = contextOf([
    ['cluster', new ClusterVariables([global])],
    ['tenant', new ClusterVariables([tenant])],
    ['env', new ClusterVariables([tenant, global])],
  ]);
  const instance = processInstance === undefined ? [] : [['processInstance', processInstance] as const];
  return contextOf([
    ['vars', vars],
    ...instance,
    ...(secrets === undefined ? [] : [['secrets', secrets] as const]),
  ]);
}

/**
 * Builds the context that describes a process instance.
 * @param key the instance key as a decimal string, since it may exceed the precision of a JavaScript number
 */
export function processInstanceContext(key: string, businessId: string | null): FeelContext {
  return contextOf([
    ['key', fromJson(key)],
    ['businessId', businessId],
  ]);
}

/** A context that reads cluster variables lazily. The first source that has a name wins, and values are not merged. */
class ClusterVariables extends FeelContext {
  readonly #lookup = cachedLookup((name) => this.#read(name));

  constructor(private readonly sources: readonly ClusterVariableSource[]) {
    super('content');
  }

  override get(name: string): FeelValue | undefined {
    chargeMapAccess(name, 0);
    return this.#lookup(name);
  }

  #read(name: string): FeelValue | undefined {
    spend(STEPS.storedValue + name.length);
    holdCached(BYTES.entry + name.length * BYTES.character);
    for (const source of this.sources) {
      const text = source.get(name);
      if (text !== undefined) return fromJson(text);
    }
    return undefined;
  }

  override get size(): number {
    return this.keys().length;
  }

  override keys(): readonly string[] {
    const names = this.sources.flatMap((source) => [...source.names()]);
    spend((1 + names.length) * STEPS.storedValue);
    return [...new Set(names)].sort();
  }
}
