/** Finds the root of a process instance's call hierarchy, also if the instance has ended in the last batch. */
import type { AnyRecord, Key, ProcessInstanceValue } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';

export type RootInstance = Pick<ProcessInstanceValue, 'processInstanceKey' | 'processDefinitionKey'>;

export class RootInstances {
  /** An element of each process instance in the batch. Every element names the definition and the parent of its instance. */
  readonly #elements = new Map<Key, ProcessInstanceValue>();
  readonly #roots = new Map<Key, RootInstance>();

  constructor(
    private readonly state: EngineState,
    batch: readonly AnyRecord[] = [],
  ) {
    for (const { valueType, value } of batch)
      if (valueType === 'PROCESS_INSTANCE') this.#elements.set(value.processInstanceKey, value);
  }

  of(processInstanceKey: Key): RootInstance | undefined {
    const known = this.#roots.get(processInstanceKey);
    if (known !== undefined) return known;
    const element =
      this.state.elementInstances.get(processInstanceKey)?.value ?? this.#elements.get(processInstanceKey);
    if (element === undefined) return undefined;
    const root = this.#above(element);
    this.#roots.set(processInstanceKey, root);
    return root;
  }

  #above(element: ProcessInstanceValue): RootInstance {
    const { parentProcessInstanceKey: parentKey } = element;
    return (parentKey > 0 ? this.of(this.state.rootOf(parentKey)) : undefined) ?? element;
  }
}
