/**
 * Caches the models of deployed decision requirements graphs. A model is parsed from its stored resource when first needed, and
 * the least recently used models are evicted.
 */
import { readDmn, type DmnModel } from '@grevy/dmn';
import type { Key } from '@grevy/protocol';
import { DEFAULT_CACHED_DECISION_MODELS } from '../limits.js';

export class DecisionModels {
  /** The cached models, least recently used first. */
  readonly #byKey = new Map<Key, DmnModel>();

  constructor(
    private readonly resourceOf: (key: Key) => Uint8Array | undefined,
    /** The maximum number of cached models. The model in use is always kept. */
    private readonly capacity = DEFAULT_CACHED_DECISION_MODELS,
  ) {}

  /** Caches a model that a deployment has just read, so that it is not parsed again. */
  remember(key: Key, model: DmnModel): void {
    this.#byKey.delete(key);
    this.#byKey.set(key, model);
    const [leastRecent] = this.#byKey.keys();
    if (this.#byKey.size > Math.max(this.capacity, 1) && leastRecent !== undefined)
      this.#byKey.delete(leastRecent);
  }

  forget(key: Key): void {
    this.#byKey.delete(key);
  }

  /** Returns the model of a decision requirements graph, or undefined if its stored resource is not valid DMN. */
  get(key: Key): DmnModel | undefined {
    const model = this.#byKey.get(key) ?? this.#read(key);
    if (model !== undefined) this.remember(key, model);
    return model;
  }

  #read(key: Key): DmnModel | undefined {
    const resource = this.resourceOf(key);
    const result = resource && readDmn(resource, { isStored: true });
    return result?.ok === true ? result.model : undefined;
  }
}
