/** Finds the root of a process instance's call hierarchy, without walking through all levels of a recursion each time. */
import type { AnyRecord, Key, ProcessInstanceValue } from '@grevy/protocol';
import { MAX_REMEMBERED_ROOTS } from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import { RecentMap } from './recent-map.js';

export type RootInstance = Pick<ProcessInstanceValue, 'processInstanceKey' | 'processDefinitionKey'>;

/**
 * A function that returns any element instance of a process instance. Any one will do, because each has the keys of the process
 * definition and of the parent instance.
 */
type ElementOf = (processInstanceKey: Key) => ProcessInstanceValue | undefined;

export class RootInstances {
  /**
   * Caches the root of each instance. Only committed batches are cached, because a rollback gives the key to another instance.
   */
  readonly #known = new RecentMap<Key, RootInstance>(MAX_REMEMBERED_ROOTS);

  of(processInstanceKey: Key, { elementInstances }: EngineState): RootInstance | undefined {
    const elementOf: ElementOf = (key) => elementInstances.get(key)?.value;
    const element = elementOf(processInstanceKey);
    return element && this.#above(element, elementOf);
  }

  /** Returns the root of each process instance in a committed batch, including instances that have ended in it. */
  inBatch(records: readonly AnyRecord[], { elementInstances }: EngineState): ReadonlyMap<Key, RootInstance> {
    const elements = new Map<Key, ProcessInstanceValue>();
    for (const { valueType, value } of records)
      if (valueType === 'PROCESS_INSTANCE') elements.set(value.processInstanceKey, value);
    const elementOf: ElementOf = (key) => elementInstances.get(key)?.value ?? elements.get(key);
    const roots = new Map<Key, RootInstance>();
    for (const [key, element] of elements) {
      const root = this.#above(elementOf(key) ?? element, elementOf);
      roots.set(key, root);
      if (root.processInstanceKey !== key) this.#known.set(key, root);
    }
    return roots;
  }

  #above(element: ProcessInstanceValue, elementOf: ElementOf): RootInstance {
    for (let level = element; ;) {
      const known = this.#known.get(level.processInstanceKey);
      const hasParent = known === undefined && level.parentProcessInstanceKey > 0;
      const parent = hasParent ? elementOf(level.parentProcessInstanceKey) : undefined;
      if (parent === undefined) return known ?? level;
      level = parent;
    }
  }
}
